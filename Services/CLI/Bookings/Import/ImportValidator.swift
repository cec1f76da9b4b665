import CarameloClient
import CarameloCommandLine
import CarameloContract

/// All that an import finds out before it sends a row, with the help of the services unless it is a dry run.
struct ImportValidator: Sendable {
    private let command: Import
    private let file: ImportFile
    private let client: BookingClient?
    private let lookup: ImportLookup
    /// The timeout for lookups, which an import can do without.
    private let timeout: Duration

    init(_ command: Import, _ file: ImportFile, _ client: BookingClient?) async {
        self.command = command
        self.file = file
        self.client = client
        timeout = min(command.broker.timeout, .seconds(5))
        lookup = if let client { await ImportLookup(client, timeout: timeout) } else { ImportLookup() }
    }

    /// Judges the columns, and on a terminal lets a person see and answer first.
    func review(_ rules: ListRules) async throws(ImportFailure) -> InferredList {
        var lookup = lookup
        let review = ListReview(file: file, rules: rules) { values in
            if let client { await lookup.fetchDepartures(values, from: client, timeout: timeout) }
            return values.filter { lookup.departure($0) != nil }
        }
        guard command.broker.canAsk, !rules.options.yes else { return try await review.inScript() }
        return try await review.onTerminal { list throws(ImportFailure) in try await showEstimate(list) }
    }

    private func showEstimate(_ list: InferredList) async throws(ImportFailure) -> String {
        var estimate = await ImportEstimate(list)
        var checked = try await rows(of: list, isLastPass: false)
        while let items = try await checked.next() { await estimate.add(items) }
        let count = await estimate.show(client, timeout: timeout)
        if count == 0 { return ListReview.nothingToSend }
        return command.rejected ? "Send the rejected rows again?" : "Send \(count.counted("row"))?"
    }

    /// Begins to read and check the rows.
    /// - Parameter isLast: whether the file is not read again afterwards.
    func rows(of list: InferredList, isLastPass: Bool) async throws(ImportFailure) -> CheckedRows {
        var rows = ImportRows(list, batch: command.batch)
        rows.lookup = lookup
        let reader = try await ListReader(file, list, isLastPass: isLastPass)
        return CheckedRows(reader, rows, hasGroups: command.groups, client, timeout: timeout)
    }

    /// Holds back possible duplicates of earlier bookings. `--batch` declares the rows to be new.
    func holdBackDuplicates(_ rows: inout [ImportRow], of fileRows: inout ImportRows, _ state: ImportState) async {
        guard let client, !fileRows.allowsDuplicates, command.batch.isEmpty, !command.rejected,
            fileRows.lookup.mayQuerySimilar
        else { return }
        let candidates = rows.filter { !$0.hasOwnID && $0.groupID == nil }
        let found = await fileRows.lookup.bookings(like: candidates, from: client, timeout: timeout)
        if !fileRows.lookup.mayQuerySimilar {
            file.printNotes(["this user may not search earlier bookings, so rows are not compared with them"])
        }
        if found.isEmpty { return }
        var remaining: [ImportRow] = []
        for row in rows {
            let id = row.request.requestID
            let similar = found[id] ?? []
            // A match doesn't count if it is another row of this file (twin siblings, say), or if an earlier import has
            // booked this very row.
            let isBooked = similar.contains { ImportHash.isRetry($0.requestID, of: id) }
            let matches = isBooked ? [] : similar.filter { !fileRows.hasGenerated(id: $0.requestID) }
            if let match = await firstInScope(among: matches, client) {
                await state.holdBack(row, "like booking \(match.bookingNumber) of \(match.passengerName.shown)")
            } else {
                remaining.append(row)
            }
        }
        rows = remaining
    }

    /// The first booking that is not known to be another publisher's than that of `--publisher`.
    private func firstInScope(among bookings: [AlikeAnswer.Booking], _ client: BookingClient) async -> AlikeAnswer
        .Booking?
    {
        guard let scope = command.broker.scope else { return bookings.first }
        for booking in bookings {
            let owner = try? await client.owner(of: booking.requestID, timeout: timeout)
            // An earlier import with this option may have been booked as `unknown`.
            if [nil, scope.name, "unknown"].contains(owner) { return booking }
        }
        return nil
    }
}
