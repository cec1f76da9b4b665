import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Runs the checks that an import makes before it sends rows: it infers the columns, validates the rows, and looks for
/// duplicates of earlier bookings. A dry run has no client, and skips the checks that query the services.
struct ImportValidator: Sendable {
    private let command: Import
    private let file: ImportFile
    private let client: BookingClient?
    private let lookup: ImportLookup
    /// The timeout for lookups. It is short, because the import continues if a lookup fails.
    private let timeout: Duration

    init(_ command: Import, _ file: ImportFile, _ client: BookingClient?) async {
        self.command = command
        self.file = file
        self.client = client
        timeout = min(command.broker.timeout, .seconds(5))
        // Only `--no-wait` continues without the destinations.
        let wait = command.noWait ? timeout : command.broker.timeout
        lookup = if let client { await ImportLookup(client, timeout: wait) } else { ImportLookup() }
    }

    /// Infers the role of each column. On a terminal, the user reviews the result and answers questions.
    func review(_ rules: ListRules) async throws(ImportFailure) -> InferredList {
        var lookup = lookup
        let review = ListReview(file: file, rules: rules) { values in
            if let client { await lookup.fetchDepartures(values, from: client, timeout: timeout) }
            return values.filter { lookup.departure($0) != nil }
        }
        guard command.broker.canAsk, !rules.options.yes else { return try await review.inScript() }
        return try await review.onTerminal { list throws(ImportFailure) in try await showEstimate(list) }
    }

    /// Checks all rows without sending them, and prints their count and total price.
    /// - Returns: the question that asks the user to confirm the import.
    private func showEstimate(_ list: InferredList) async throws(ImportFailure) -> String {
        var estimate = await ImportEstimate(list)
        var checked = try await rows(of: list, isLastPass: false)
        while let items = try await checked.next() { await estimate.add(items) }
        let count = await estimate.show(client, timeout: timeout)
        if count == 0 { return ListReview.nothingToSend }
        return command.rejected ? "Send the rejected rows again?" : "Send \(count.counted("row"))?"
    }

    /// Starts a pass over the file that reads and checks the rows.
    /// - Parameter isLastPass: whether this is the last pass, after which piped input need not be buffered.
    func rows(of list: InferredList, isLastPass: Bool) async throws(ImportFailure) -> CheckedRows {
        var rows = ImportRows(list, batch: command.batch)
        rows.lookup = lookup
        let reader = try await ListReader(file, list, isLastPass: isLastPass)
        var checked = CheckedRows(reader, rows, hasGroups: command.groups, client, timeout: timeout)
        guard isLastPass, let client else { return checked }
        if command.noWait, !lookup.hasDestinations {
            file.printNotes([
                "booking-intake has not answered, so rows that release 1.3 or earlier imported are not recognised"
            ])
        } else {
            let search = RowSearch(
                client: client, lookup: lookup, timeout: command.broker.timeout, retriesRejected: command.rejected)
            checked.earlierImports = EarlierImports(search)
        }
        return checked
    }

    /// Removes possible duplicates of earlier bookings from `rows`, and reports them. The check is skipped if the user
    /// has declared the rows to be new, for example with `--batch`.
    func holdBackDuplicates(_ rows: inout [ImportRow], of checked: inout CheckedRows, _ state: ImportState) async {
        guard let client, !checked.rows.allowsDuplicates, command.batch.isEmpty, !command.rejected,
            checked.rows.lookup.mayQuerySimilar
        else { return }
        let candidates = rows.filter { !$0.hasOwnID && !$0.isStored && $0.groupID == nil }
        let found = await checked.rows.lookup.bookings(like: candidates, from: client, timeout: timeout)
        if !checked.rows.lookup.mayQuerySimilar {
            file.printNotes(["this user may not search earlier bookings, so rows are not compared with them"])
        }
        if found.isEmpty { return }
        var remaining: [ImportRow] = []
        for row in rows {
            let id = row.request.requestID
            let similar = found[id] ?? []
            // A similar booking is not a duplicate if it comes from another row of this file (twins, for example), or
            // if an earlier import has booked this same row.
            let isBooked = similar.contains { ImportHash.isRetry($0.requestID, of: id) }
            let matches = isBooked ? [] : similar.filter { !checked.hasRow(withID: $0.requestID) }
            if let match = await firstInScope(among: matches, client) {
                await state.holdBack(row, "like booking \(match.bookingNumber) of \(match.passengerName.shown)")
            } else {
                remaining.append(row)
            }
        }
        rows = remaining
    }

    /// Returns the first booking that may belong to the publisher that `--publisher` names. Only bookings that are
    /// known to have a different publisher are skipped.
    private func firstInScope(
        among bookings: [AlikeAnswer.Booking], _ client: BookingClient
    ) async -> AlikeAnswer.Booking? {
        guard let scope = command.broker.scope else { return bookings.first }
        for booking in bookings {
            let owner = try? await client.owner(of: booking.requestID, timeout: timeout)
            // An earlier import with the same `--publisher` may have been stored under the publisher `unknown`.
            if [nil, scope.name, "unknown"].contains(owner) { return booking }
        }
        return nil
    }
}
