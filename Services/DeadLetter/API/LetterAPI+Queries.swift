import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// The maximum size of a body in a reply over AMQP. A larger body is omitted, and must be exported instead.
    private static let maxBodySize = 24 << 10

    /// Returns a page of the selected letters, latest first.
    /// - Parameter maxBytes: the maximum size of the letters' JSON. The first letter is always included.
    func list(_ request: LetterQuestion, maxBytes: Int = .max) async throws -> LetterPage {
        let limit = request.limit ?? 100
        var lines: [LetterLine] = []
        var size = 0
        var next = request.after
        var batchSize = 64
        filling: repeat {
            // The first batch is small, to avoid fetching many bodies that do not fit into the reply. Later batches
            // grow, because each fetch is costly, and a search may have few matches.
            let scan = try log.withState { [next, batchSize] in $0.scan(request.selection, back: next, limit: batchSize)
            }
            let matches = try await completeScan(scan)
            let ids = Array(matches.prefix(min(limit - lines.count, 64)))
            batchSize = matches.count < 64 ? min(batchSize * 2, 4_096) : 64
            let bodies = request.bodies == true ? try await bodies(of: ids, maxSize: Self.maxBodySize) : [:]
            let found = try log.withState { state in
                state.indices(of: ids).map { (state.letters[$0], state.line($0)) }
            }
            let rest = try log.withState { state in
                state.indices(of: matches.dropFirst(ids.count)).first.map { state.letters[$0].position }
            }
            next = rest ?? scan.next
            for (entry, known) in found {
                var line = known
                line.bytes = bodies[entry.id]
                if maxBytes < .max {
                    // Escapes may make a body several times as large.
                    if JSON.encode(line).count > maxBytes { line.bytes = nil }
                    size += JSON.encode(line).count
                }
                guard size <= maxBytes || lines.isEmpty else {
                    next = entry.position
                    break filling
                }
                lines.append(line)
            }
        } while next != nil && lines.count < limit
        let isCounted = request.after == nil && request.selection.contains == nil
        let total = isCounted ? try log.withState { $0.scan(request.selection).found.count } : nil
        return LetterPage(letters: lines, next: next, total: total)
    }

    /// Groups the selected letters by the kind of error.
    func summary(_ request: LetterQuestion) async throws -> LetterSummary {
        let ids = try await letters(request.selection)
        return try log.withState { $0.summary(of: ids, now: .now) }
    }

    /// Returns a letter with its headers, validation problems and history.
    /// - Parameter maxSize: the size in bytes above which the body is omitted.
    func show(_ request: LetterQuestion, maxSize: Int = LetterAPI.maxBodySize) async throws -> LetterDetail {
        let (line, history, entry) = try withLetter(of: request) { state, index in
            (state.line(index), state.history(index), state.letters[index])
        }
        let messages = try await fetcher.messages(at: [entry.message, entry.bodyRecord, entry.original])
        guard let message = messages[entry.message], let body = messages[entry.bodyRecord]?.body else {
            throw CommandReply.failed(.notFound, "the letter is missing from the store")
        }
        let problems = BodyCheck.problems(of: body, routingKey: line.routingKey)
        var headers = message.properties
        for (name, value) in message.headers where headers[name] == nil {
            headers[String(name.prefix(100))] = String(value.readable.prefix(500))
        }
        var detail = LetterDetail(
            letter: line, headers: headers, problems: problems, history: history,
            packaging: problems.isEmpty ? nil : BodyCheck.packaging(of: body, routingKey: line.routingKey))
        detail.booking = Self.requestID(in: body)
        if body.count <= maxSize { detail.letter.bytes = body }
        if Int(entry.originalSize) <= maxSize / 2, let first = messages[entry.original]?.body, first != body {
            detail.original = String(validating: first, as: UTF8.self)
        }
        return detail
    }

    /// Returns the `request_id` in the body of a command or event, after unpacking the body if necessary.
    static func requestID(in body: [UInt8]) -> String? {
        let contents = (try? Unpacking.unpack(body)) ?? body
        return try? ReceivedRequest(body: contents).requestID
    }
}

extension LetterDetail {
    /// Returns a copy that is reduced towards `limit` bytes of JSON. The original body is dropped first, then the
    /// current body, the headers, and all but the last 10 events.
    func fitting(_ limit: Int) -> LetterDetail {
        var detail = self
        if JSON.encode(detail).count > limit { detail.original = nil }
        if JSON.encode(detail).count > limit { detail.letter.bytes = nil }
        if JSON.encode(detail).count > limit { detail.headers = ["…": "too many to show; use export"] }
        if JSON.encode(detail).count > limit { detail.history = Array(detail.history.suffix(10)) }
        return detail
    }
}

extension AMQPValue {
    /// The value for display.
    var readable: String {
        switch self {
        case .bool(let value): "\(value)"
        case .int(let value): "\(value)"
        case .double(let value): "\(value)"
        case .text(let value): value
        case .bytes(let value): "\(value.count) bytes: " + Base64.encode(Array(value.prefix(300)))
        case .timestamp: time?.description ?? ""
        case .decimal(let scale, let value): "\(value)e-\(scale)"
        case .table(let table):
            "{" + table.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value.readable)" }.joined(separator: ", ")
                + "}"
        case .array(let values): "[" + values.map(\.readable).joined(separator: ", ") + "]"
        case .void: "nothing"
        }
    }
}
