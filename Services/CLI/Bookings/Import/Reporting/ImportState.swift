import CarameloCommandLine
import CarameloContract

/// The state of an import: it tracks the rows that await an outcome, and counts and reports the others.
actor ImportState {
    /// The maximum number of rows that await an outcome.
    static let window = 10_000
    /// How long to wait for an outcome's event before querying it.
    private static let grace = Duration.milliseconds(500)

    private(set) var tally = ImportTally()
    private var report: ImportReport
    /// The fraction of the file that has been read; nil if the file's size is unknown.
    private(set) var fractionRead: Double?
    /// Whether outcomes are awaited.
    private let isWaiting: Bool
    /// The start of the import. Older outcomes belong to an earlier import.
    private let start = Timestamp.now
    private var waiting: [String: ImportRow] = [:]
    /// The request ids to query and when, in insertion order. Some of them may already have an outcome.
    private var lookups: [(requestID: String, at: ContinuousClock.Instant)] = []
    /// The time of the latest publisher confirm or outcome.
    private(set) var lastProgress = ContinuousClock.now
    /// Whether the wait for outcomes has timed out, and none has arrived since.
    private var isStalled = false

    init(isJSON: Bool, isWaiting: Bool) {
        report = ImportReport(isJSON: isJSON)
        self.isWaiting = isWaiting
    }

    /// Records the titles and sheets that the list skips.
    func begin(_ list: InferredList) { tally.skippedContent = SkippedContent(list) }

    func openReport(_ path: String, of list: InferredList) throws(ImportFailure) {
        report.file = try ImportReportFile(path, of: list)
    }

    /// Removes an empty report, so that the next import can write one of the same name.
    func removeReport() { report.file?.remove() }

    // MARK: Reading

    func recordProgress(_ fractionRead: Double?) { self.fractionRead = fractionRead }

    /// Counts rows, and returns those that can be sent.
    func take(_ items: [ImportItem]) -> [ImportRow] {
        tally.rows += items.count
        var rows: [ImportRow] = []
        for item in items {
            switch item {
            case .row(let row):
                rows.append(row)
                tally.add(row)
                if row.hasPossiblyUnknownAge { report.addNewborn(row) }
                if !row.ignored.isEmpty { report.addIgnoredValues(row) }
            case .repeated(let row, let firstLine):
                tally.repeated += 1
                report.add(row, "repeated", "the same as line \(firstLine)")
            case .duplicate(let row, let firstLine): holdBack(row, "equal to line \(firstLine)")
            case .problem(let record, let problem):
                tally.problems += 1
                report.add(record, "problem", problem, advice: ImportAdvice.correct)
            case .excluded(let record): exclude(record)
            }
        }
        return rows
    }

    private func exclude(_ record: ImportRecord) {
        guard let entry = record.disposition.reportEntry else { return }
        if entry.outcome == "problem" { tally.problems += 1 }
        if !record.disposition.isRow { tally.rows -= 1 }
        tally.skippedContent.add(record)
        report.add(record, entry.outcome, entry.reason, advice: entry.advice)
    }

    /// Records a row that is held back as a possible duplicate.
    func holdBack(_ row: ImportRow, _ reason: String) {
        tally.duplicates += 1
        report.addDuplicate(row, reason)
    }

    /// Records the valid rows of a dry run.
    func valid(_ rows: [ImportRow]) {
        tally.valid += rows.count
        tally.validSum += rows.reduce(0) { $0 + ($1.pastSale?.price.total ?? 0) }
        for row in rows { report.add(row, "valid") }
    }

    func skip(_ row: ImportRow, _ reason: ImportTally.Skipped) {
        tally.skipped[reason, default: 0] += 1
        report.add(row, "skipped", reason.sentence)
    }

    // MARK: Sending

    var isFull: Bool { waiting.count >= Self.window }
    var isEmpty: Bool { waiting.isEmpty }

    /// Registers rows before they are sent, since an outcome may arrive before the publisher confirm.
    func send(_ rows: [ImportRow]) {
        if isWaiting { for row in rows { waiting[row.request.requestID] = row } }
    }

    /// Replaces the registered rows of a group with the same rows under new ids.
    func replace(_ rows: [ImportRow], by others: [ImportRow]) {
        for row in rows { waiting[row.request.requestID] = nil }
        send(others)
    }

    /// Records that the broker has confirmed the rows, and schedules a query in case no outcome event arrives.
    func confirm(_ rows: [ImportRow]) {
        tally.sent += rows.count
        lastProgress = .now
        for row in rows {
            if isWaiting { lookUpLater(row, after: Self.grace) } else { report.add(row, "sent") }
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
        tally.unanswered += waiting.count
        for row in waiting.values.sorted(by: { $0.location.serial < $1.location.serial }) { report.addUnanswered(row) }
        waiting = [:]
        lookups = []
    }

    /// Records the reply to a `booking.record`.
    func record(_ row: ImportRow, _ answer: Answer<CommandReply>) {
        tally.sent += 1
        guard case .failed(let reply) = answer else {
            tally.recorded += 1
            tally.collected += row.pastSale?.price.total ?? 0
            return report.add(row, "recorded")
        }
        if reply.code == .requestIDReused { tally.reused += 1 } else { tally.problems += 1 }
        report.addRefused(row, reply)
    }

    /// Records the rows of a group that was refused as a whole.
    func refuse(_ rows: [ImportRow], _ reply: CommandReply, because cause: String? = nil) {
        lastProgress = .now
        for row in rows where waiting.removeValue(forKey: row.request.requestID) != nil || !isWaiting {
            if reply.code == .requestIDReused { tally.reused += 1 } else { tally.problems += 1 }
            report.addRefused(row, reply, because: cause)
        }
    }

    // MARK: Outcomes

    /// Records the outcome of a waiting row, from an event or a query. Outcomes of other requests, such as the events
    /// of other publishers, are ignored.
    /// - Parameter requestID: the row's id, if the outcome belongs to a retry of the row.
    func recordOutcome(_ outcome: BookingOutcome, of requestID: String? = nil) {
        guard let row = waiting.removeValue(forKey: requestID ?? outcome.requestID) else { return }
        lastProgress = .now
        isStalled = false
        if row.hasOwnID, !row.request.isBooked(in: outcome) {
            tally.reused += 1
            return report.addReused(row, outcome)
        }
        let isBefore = outcome.occurredAt < start
        tally.add(outcome, before: isBefore)
        report.add(row, outcome, before: isBefore)
    }

    /// Records a row whose id is already used by a different request. `outcome` belongs to that request.
    func refuse(_ row: ImportRow, _ outcome: BookingOutcome) {
        // Earlier releases did not normalize spaces, so their request for the same row may spell the name differently.
        let isSpelledDifferently = outcome.passengerName != row.request.passengerName
        if isSpelledDifferently, row.request.isBooked(in: outcome) { return recordOutcome(outcome) }
        guard waiting.removeValue(forKey: row.request.requestID) != nil else { return }
        lastProgress = .now
        tally.reused += 1
        report.addReused(row, outcome)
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
        for row in waiting.values {
            report.file?.add(row, "no_outcome", "the import ended before the outcome arrived", ImportAdvice.again)
        }
        report.file?.finish()
        // With `--json`, standard output must contain only JSON, so the lists of skipped lines go to standard error.
        if report.isJSON { tally.skippedContent.showLists(to: .error) } else { showLists(to: .standard) }
    }

    func showLists(to output: Output) {
        tally.skippedContent.showLists(to: output)
        report.show(to: output)
    }
}

extension BookingRequest {
    /// Whether an outcome's fields match this request. If they don't, a different request has used the same id.
    fileprivate func isBooked(in outcome: BookingOutcome) -> Bool {
        outcome.passengerName?.cleaned == passengerName && outcome.passengerAge == passengerAge
            && outcome.email?.lowercased() == email.lowercased() && outcome.destination == destination
            && outcome.hasPet == hasPet && outcome.hasPromotion == hasPromotion
    }
}
