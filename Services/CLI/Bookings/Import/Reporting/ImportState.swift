import CarameloCommandLine
import CarameloContract

/// The state of an import: it tracks the rows that await an outcome, and passes the others to ``ImportResults``.
actor ImportState {
    /// The maximum number of rows that await an outcome.
    static let window = 5_000
    /// How long to wait for an outcome's event before querying it.
    private static let grace = Duration.milliseconds(500)

    private var results: ImportResults
    /// The fraction of the file that has been read; nil if the file's size is unknown.
    private(set) var fractionRead: Double?
    /// Whether outcomes are awaited.
    private let isWaiting: Bool
    private var waiting: [String: ImportRow] = [:]
    /// The request ids to query and when, in insertion order. Some of them may already have an outcome.
    private var lookups: [(requestID: String, at: ContinuousClock.Instant)] = []
    /// The time of the latest publisher confirm or outcome.
    private(set) var lastProgress = ContinuousClock.now
    /// Whether the wait for outcomes has timed out, and none has arrived since.
    private var isStalled = false

    var tally: ImportTally { results.tally }

    /// - Parameter retriesRejected: the value of `--rejected`.
    init(isJSON: Bool, isWaiting: Bool, retriesRejected: Bool = false) {
        results = ImportResults(report: ImportReport(isJSON: isJSON), retriesRejected: retriesRejected)
        self.isWaiting = isWaiting
    }

    /// Records the titles and sheets that the list skips.
    func begin(_ list: InferredList) { results.tally.skippedContent = SkippedContent(list) }

    func openReport(_ path: String, of list: InferredList) throws(ImportFailure) {
        results.report.file = try ImportReportFile(path, of: list)
    }

    /// Removes an empty report, so that the next import can write one of the same name.
    func removeReport() { results.report.file?.remove() }

    // MARK: Reading

    func recordProgress(_ fractionRead: Double?) { self.fractionRead = fractionRead }

    /// Counts rows, and returns those that must be sent or awaited.
    func take(_ items: [ImportItem]) -> [ImportRow] { items.compactMap { results.take($0) } }

    /// Records the valid rows of a dry run.
    func valid(_ rows: [ImportRow]) { for row in rows { results.addValid(row) } }

    // MARK: Sending

    var isFull: Bool { waiting.count >= Self.window }
    var isEmpty: Bool { waiting.isEmpty }

    /// Registers rows before they are sent, since an outcome may arrive before the publisher confirm.
    func send(_ rows: [ImportRow]) {
        if isWaiting { for row in rows { waiting[row.request.requestID] = row } }
    }

    /// Records that the broker has confirmed the rows, and schedules a query in case no outcome event arrives.
    func confirm(_ rows: [ImportRow]) {
        results.tally.sent += rows.count { $0.pendingSince == nil }
        lastProgress = .now
        for row in rows {
            if isWaiting { lookUpLater(row, after: Self.grace) } else { results.report.add(row, "sent") }
        }
    }

    /// Stops waiting if no outcome has arrived within the timeout, to make room for more rows.
    ///
    /// The services are probably down, but their queues keep the requests. The remaining rows are therefore sent
    /// without waiting for another timeout after each window.
    func giveUpIfStalled(_ timeout: Duration) {
        guard isStalled || lastProgress + timeout < .now else { return }
        isStalled = true
        giveUp()
    }

    /// Stops waiting, and reports all waiting rows as having no outcome.
    func giveUp() {
        for row in waiting.values.sorted(by: { $0.location.serial < $1.location.serial }) { results.addUnanswered(row) }
        waiting = [:]
        lookups = []
    }

    /// Records the reply to a `booking.record`.
    func record(_ row: ImportRow, _ answer: Answer<CommandReply>) {
        results.tally.sent += 1
        if case .failed(let reply) = answer { results.addRefused(row, reply) } else { results.addRecorded(row) }
    }

    /// Records the rows of a group that was refused as a whole.
    func refuse(_ rows: [ImportRow], _ reply: CommandReply) {
        lastProgress = .now
        for row in rows where waiting.removeValue(forKey: row.request.requestID) != nil || !isWaiting {
            results.addRefused(row, reply)
        }
    }

    // MARK: Outcomes

    /// Records the outcome of a waiting row, from an event or a query. Outcomes of other requests, such as the events
    /// of other publishers, are ignored.
    func recordOutcome(_ outcome: BookingOutcome) {
        guard let row = waiting.removeValue(forKey: outcome.requestID) else { return }
        lastProgress = .now
        isStalled = false
        results.add(row, StoredRequest(outcome), bookedAt: row.pendingSince)
    }

    /// Removes and returns up to `count` waiting rows whose outcome is due to be queried.
    func takeDue(_ count: Int) -> [ImportRow] {
        var rows: [ImportRow] = []
        var taken = 0
        let now = ContinuousClock.now
        for due in lookups {
            guard rows.count < count, due.at <= now else { break }
            taken += 1
            if let row = waiting[due.requestID] { rows.append(row) }
        }
        lookups.removeFirst(taken)
        return rows
    }

    /// Schedules a query for a row's outcome. The query is dropped if the outcome arrives first.
    func lookUpLater(_ row: ImportRow, after wait: Duration = .seconds(2)) {
        guard waiting[row.request.requestID] != nil else { return }
        lookups.append((row.request.requestID, .now + wait))
    }

    /// Closes the report file, and prints the rows that need attention.
    func finish() {
        results.tally.pending = waiting.count
        for row in waiting.values {
            results.report.file?.add(
                row, "no_outcome", "the import ended before the outcome arrived", ImportAdvice.again)
        }
        results.report.file?.finish()
        // With `--json`, standard output must contain only JSON, so the lists of skipped lines go to standard error.
        if results.report.isJSON { tally.skippedContent.showLists(to: .error) } else { showLists(to: .standard) }
    }

    func showLists(to output: Output) {
        tally.skippedContent.showLists(to: output)
        results.report.show(to: output)
    }
}

extension StoredRequest {
    fileprivate init(_ outcome: BookingOutcome) {
        var ticket = Ticket()
        ticket.name = outcome.passengerName
        ticket.age = outcome.passengerAge
        ticket.email = outcome.email
        ticket.destination = outcome.destination
        ticket.flight = outcome.flightID
        ticket.pet = outcome.hasPet
        ticket.promotion = outcome.hasPromotion
        if let fare = outcome.baseFare, let discount = outcome.discount, let tax = outcome.tax,
            let petTax = outcome.petTax
        {
            let price = Price(baseFare: fare, discount: discount, tax: tax, petTax: petTax)
            ticket.sale = Ticket.Sale(at: outcome.occurredAt, price: price, isRecord: false)
        }
        let status: BookingLine.Status =
            switch outcome.status {
            case .confirmed: .confirmed
            case .rejected: .rejected
            case .cancelled: .cancelled
            }
        self.init(
            requestID: outcome.requestID, number: outcome.bookingNumber, status: status, storedAt: outcome.occurredAt,
            ticket: ticket)
        if let flight = outcome.movedFrom?.flightID {
            original = ticket
            original?.flight = flight
        }
        currency = outcome.currency
        reason = outcome.reason
        problems = outcome.problems
    }
}
