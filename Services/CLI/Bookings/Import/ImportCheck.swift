import CarameloClient
import CarameloCommandLine
import CarameloContract

/// All that an import finds out before it sends a row, with the help of the services unless it is a dry run.
struct ImportCheck: Sendable {
    private let command: Import
    private let file: ImportFile
    private let client: BookingClient?
    private let known: ImportLookup
    /// The timeout for lookups, which an import can do without.
    private let timeout: Duration

    init(_ command: Import, _ file: ImportFile, _ client: BookingClient?) async {
        self.command = command
        self.file = file
        self.client = client
        timeout = min(command.broker.timeout, .seconds(5))
        known = if let client { await ImportLookup(client, timeout: timeout) } else { ImportLookup() }
    }

    /// Judges the columns, and on a terminal lets a person see and answer first.
    func review(_ rules: ListRules) async throws(ImportFailure) -> JudgedList {
        var known = known
        let review = ListReview(file: file, rules: rules) { values in
            if let client { await known.learn(values, from: client, timeout: timeout) }
            return values.filter { known.departure($0) != nil }
        }
        guard command.broker.canAsk, !rules.options.yes else { return try await review.inScript() }
        return try await review.onTerminal { list throws(ImportFailure) in try await rehearse(list) }
    }

    private func rehearse(_ list: JudgedList) async throws(ImportFailure) -> String {
        var rehearsal = await ImportRehearsal(list)
        var checked = try await rows(of: list, isLast: false)
        while let items = try await checked.next() { await rehearsal.add(items) }
        let count = await rehearsal.show(client, timeout: timeout)
        if count == 0 { return ListReview.nothingToSend }
        return command.rejected ? "Send the rejected rows again?" : "Send \(count.counted("row"))?"
    }

    /// Begins to read and check the rows.
    /// - Parameter isLast: whether the file is not read again afterwards.
    func rows(of list: JudgedList, isLast: Bool) async throws(ImportFailure) -> CheckedRows {
        var rows = ImportRows(list, batch: command.batch)
        rows.known = known
        let reading = try await ListReading(file, list, isLast: isLast)
        return CheckedRows(reading, rows, hasGroups: command.groups, client, timeout: timeout)
    }

    /// Holds back possible duplicates of earlier bookings. `--batch` declares the rows to be new.
    func holdDuplicates(_ rows: inout [ImportRow], of file: inout ImportRows, _ state: ImportState) async {
        guard let client, !file.allowsDuplicates, command.batch.isEmpty, !command.rejected, file.known.mayAskAlike
        else { return }
        let unsure = rows.filter { !$0.hasOwnID && $0.groupID == nil }
        let found = await file.known.bookings(like: unsure, from: client, timeout: timeout)
        if !file.known.mayAskAlike {
            self.file.say(["this user may not search earlier bookings, so rows are not compared with them"])
        }
        if found.isEmpty { return }
        var rest: [ImportRow] = []
        for row in rows {
            let id = row.request.requestID
            let alike = found[id] ?? []
            // A match doesn't count if it is another row of this file (twin siblings, say), or if an earlier import has
            // booked this very row.
            let isBooked = alike.contains { ImportHash.isRetry($0.requestID, of: id) }
            let matches = isBooked ? [] : alike.filter { !file.has($0.requestID) }
            if let like = await firstOwn(of: matches, client) {
                await state.hold(row, "like booking \(like.bookingNumber) of \(like.passengerName.shown)")
            } else {
                rest.append(row)
            }
        }
        rows = rest
    }

    /// The first booking that is not known to be another publisher's than that of `--publisher`.
    private func firstOwn(of bookings: [AlikeAnswer.Booking], _ client: BookingClient) async -> AlikeAnswer.Booking? {
        guard let scope = command.broker.scope else { return bookings.first }
        for booking in bookings {
            let owner = try? await client.owner(of: booking.requestID, timeout: timeout)
            // An earlier import with this option may have been booked as `unknown`.
            if [nil, scope.name, "unknown"].contains(owner) { return booking }
        }
        return nil
    }
}
