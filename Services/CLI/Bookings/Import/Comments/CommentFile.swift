import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Implements `bookings comment --file`. A comment replaces any earlier comment on the same booking, so it is safe to
/// send a file again.
struct CommentFile {
    let path: String
    let rules: ListRules
    let broker: Broker

    /// A sent row and its result: nil if the comment was stored, the reason if it was refused, or a client error.
    private typealias Sent = (row: CommentRow, problem: Result<String?, ClientError>)

    /// The maximum number of comments in flight.
    private static let window = 64

    func run() async throws {
        guard !rules.options.dryRun else {
            let status = await status(by: nil)
            if status != .success { throw status }
            return
        }
        try await broker.connected { client throws(ClientError) in
            await broker.queries(on: client).fetchInstallation()
            return await status(by: client)
        }
    }

    /// - Parameter client: nil in a dry run.
    private func status(by client: BookingClient?) async -> ExitCode {
        do throws(ImportFailure) {
            let file = try ImportFile(path, report: rules.options.report)
            let list = try await review(file)
            var results = CommentResults(list, isJSON: broker.json)
            if let report = rules.options.report { results.file = try ImportReportFile(report, of: list) }
            defer { results.file?.finish() }
            try await send(ListReader(file, list, isLastPass: true), of: list, by: client, &results)
            results.show(to: .standard, isSent: client != nil)
            return results.failed == 0 ? .success : ExitCode(1)
        } catch {
            error.show(file: path)
            return ExitCode(error.status)
        }
    }

    private func review(_ file: ImportFile) async throws(ImportFailure) -> InferredList {
        let review = ListReview(file: file, rules: rules)
        guard broker.canAsk, !rules.options.yes else { return try await review.inScript() }
        return try await review.onTerminal { list throws(ImportFailure) in
            var results = CommentResults(list, isJSON: false)
            try await send(ListReader(file, list, isLastPass: false), of: list, by: nil, &results)
            results.show(to: .error, isSent: false)
            return results[.valid] == 0 ? ListReview.nothingToSend : "Send \(results[.valid].counted("comment"))?"
        }
    }

    private func send(
        _ reader: ListReader, of list: InferredList, by client: BookingClient?, _ results: inout CommentResults
    ) async throws(ImportFailure) {
        var reader = reader
        // If the comments have dates, the latest comment on each booking is known only at the end of the file.
        let hasDates = list.layouts.contains { $0.has(.writtenAt) }
        var dated: [CommentRow] = []
        while let records = try await reader.next() {
            let rows = check(records, order: list.rules.options.dates, &results)
            if hasDates { dated += rows } else { try await send(rows, by: client, &results) }
        }
        try await send(latest(of: dated, &results), by: client, &results)
    }

    private func check(_ records: [ImportRecord], order: ImportDate.Order?, _ results: inout CommentResults)
        -> [CommentRow]
    {
        var rows: [CommentRow] = []
        for record in records {
            guard record.disposition == .accepted else {
                results.exclude(record)
                continue
            }
            do { rows.append(try CommentRow(record, order: order)) } catch {
                results.add(record, .problem, error.message)
            }
        }
        return rows
    }

    /// Keeps only the latest comment on each booking. If dates are equal, the last line wins. A comment without a date
    /// counts as the oldest.
    private func latest(of rows: [CommentRow], _ results: inout CommentResults) -> [CommentRow] {
        var latest: [String: CommentRow] = [:]
        for row in rows {
            let known = latest[row.comment.requestID]?.writtenAt?.milliseconds ?? .min
            if row.writtenAt?.milliseconds ?? .min >= known { latest[row.comment.requestID] = row }
        }
        return rows.filter { row in
            guard let location = latest[row.comment.requestID]?.record.location, location != row.record.location else {
                return true
            }
            results.add(row.record, .replaced, "\(location.shown) is later")
            return false
        }
    }

    private func send(_ rows: [CommentRow], by client: BookingClient?, _ results: inout CommentResults)
        async throws(ImportFailure)
    {
        guard let client else {
            for row in rows { results.add(row.record, .valid) }
            return
        }
        for start in stride(from: 0, to: rows.count, by: Self.window) {
            let batch = rows[start..<min(start + Self.window, rows.count)]
            let sent = await withTaskGroup { group in
                for rows in Dictionary(grouping: batch, by: \.comment.requestID).values {
                    group.addTask { await send(inOrder: rows, by: client) }
                }
                return await group.reduce(into: [Sent]()) { $0 += $1 }
            }
            for (row, result) in sent.sorted(by: { $0.row.record.location.serial < $1.row.record.location.serial }) {
                let problem = try result.mapError(ImportFailure.init).get()
                results.add(row.record, problem == nil ? .kept : .refused, problem)
            }
        }
    }

    /// Sends the comments on one booking sequentially, so that the comment in the last line is stored last.
    private func send(inOrder rows: [CommentRow], by client: BookingClient) async -> [Sent] {
        var sent: [Sent] = []
        for row in rows {
            let problem = await send(row.comment, by: client)
            sent.append((row, problem))
            if case .failure = problem { break }
        }
        return sent
    }

    /// - Returns: the reason if the comment was refused; nil if it was stored.
    private func send(_ comment: BookingComment, by client: BookingClient) async -> Result<String?, ClientError> {
        do throws(ClientError) {
            let replyBody = try await broker.send(
                RoutingKey.bookingComment, JSON.encode(comment), by: client, timeout: broker.options.commandTimeout)
            guard case .failed(let reply) = try Answer<CommandReply>(replyBody) else { return .success(nil) }
            let problems = (reply.problems ?? []).map { "\($0.field) \($0.problem)" }
            return .success(([reply.reason] + problems).joined(separator: ": "))
        } catch {
            return .failure(error)
        }
    }
}
