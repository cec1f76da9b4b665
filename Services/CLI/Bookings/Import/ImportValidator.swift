import CarameloClient
import CarameloCommandLine

/// Runs the checks that an import makes before it sends rows: it infers the columns, validates the rows, and compares
/// them with the stored bookings. A dry run has no client, and skips the checks that query the services.
struct ImportValidator: Sendable {
    private let command: Import
    private let file: ImportFile
    private let client: BookingClient?
    private let lookup: ImportLookup

    private var timeout: Duration { command.broker.timeout }

    init(_ command: Import, _ file: ImportFile, _ client: BookingClient?) async {
        self.command = command
        self.file = file
        self.client = client
        lookup = if let client { await ImportLookup(client, timeout: command.broker.timeout) } else { ImportLookup() }
    }

    /// Infers the role of each column. On a terminal, the user reviews the result and answers questions.
    func review(_ rules: ListRules) async throws(ImportFailure) -> InferredList {
        var lookup = lookup
        let review = ListReview(file: file, rules: rules) { values throws(ImportFailure) in
            guard let client, lookup.hasDestinations else { return [] }
            try await lookup.fetchDepartures(values, from: client, timeout: timeout)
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
        var checked = CheckedRows(reader, rows, hasGroups: list.rules.purpose == .groups, client, timeout: timeout)
        checked.retriesRejected = command.rejected
        guard let client else { return checked }
        guard lookup.hasDestinations else {
            if command.noWait, command.doubles { return checked }
            throw ImportFailure(
                "booking-intake has not answered, so the rows can't be compared with the bookings. Nothing was sent: "
                    + "try again later, or add --no-wait --doubles to queue rows that were never imported", status: 2)
        }
        checked.matcher = try await RowMatcher(client, lookup, awaitsQueues: !command.doubles, timeout: timeout)
        return checked
    }
}
