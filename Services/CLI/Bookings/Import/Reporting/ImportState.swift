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
    /// How much of the file was read, from 0 to 1; nil where its size is not known.
    private(set) var fractionRead: Double?
    /// Whether outcomes are awaited.
    private let isWaiting: Bool
    /// Outcomes from before this time belong to an earlier import.
    private let start = Timestamp.now
    private var waiting: [String: ImportRow] = [:]
    /// The request ids to query and when, in insertion order. Some may be settled already.
    private var lookups: [(requestID: String, at: ContinuousClock.Instant)] = []
    /// When the last confirm or outcome came.
    private(set) var lastProgress = ContinuousClock.now
    /// Whether the wait for outcomes has timed out, and none has arrived since.
    private var isStalled = false

    init(isJSON: Bool, isWaiting: Bool) {
        report = ImportReport(isJSON: isJSON)
        self.isWaiting = isWaiting
    }

    /// Counts what the list has besides its rows.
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

    /// Notes the valid rows of a dry run.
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

    /// Registers the rows of a group under other ids.
    func replace(_ rows: [ImportRow], by others: [ImportRow]) {
        for row in rows { waiting[row.request.requestID] = nil }
        send(others)
    }

    func confirm(_ rows: [ImportRow]) {
        tally.sent += rows.count
        lastProgress = .now
        for row in rows {
            if isWaiting { lookUpLater(row, after: Self.grace) } else { report.add(row, "sent") }
        }
    }

    /// Stops waiting if no outcome has arrived within the timeout, to make room for more rows.
    ///
    /// The services are unavailable then, but their queues keep the requests. So the remaining rows are sent without
    /// another timeout for each window.
    func giveUpIfStalled(_ timeout: Duration) {
        guard isStalled || lastProgress + timeout < .now else { return }
        isStalled = true
        giveUp()
    }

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

    /// Notes the rows of a group that was refused as a whole.
    func refuse(_ rows: [ImportRow], _ reply: CommandReply, because cause: String? = nil) {
        lastProgress = .now
        for row in rows where waiting.removeValue(forKey: row.request.requestID) != nil || !isWaiting {
            if reply.code == .requestIDReused { tally.reused += 1 } else { tally.problems += 1 }
            report.addRefused(row, reply, because: cause)
        }
    }

    // MARK: Outcomes

    /// Settles a row with an outcome from an event or a query. Most events belong to other publishers and are ignored.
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

    /// Notes a row whose id belongs to another request, which has this outcome.
    func refuse(_ row: ImportRow, _ outcome: BookingOutcome) {
        // Earlier releases did not normalise blanks, so their request for the same row may differ.
        let isSpelledDifferently = outcome.passengerName != row.request.passengerName
        if isSpelledDifferently, row.request.isBooked(in: outcome) { return recordOutcome(outcome) }
        guard waiting.removeValue(forKey: row.request.requestID) != nil else { return }
        lastProgress = .now
        tally.reused += 1
        report.addReused(row, outcome)
    }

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

    /// Looks a row up after a while, unless its outcome comes first.
    func lookUpLater(_ row: ImportRow, after wait: Duration = .seconds(2)) {
        guard waiting[row.request.requestID] != nil else { return }
        lookups.append((row.request.requestID, .now + wait))
    }

    /// Completes the report, and prints what people should look at.
    func finish() {
        for row in waiting.values {
            report.file?.add(row, "no_outcome", "the import ended before the outcome arrived", ImportAdvice.again)
        }
        report.file?.finish()
        // Scripts read the rows from the JSON, which has no other lines.
        if report.isJSON { tally.skippedContent.showLists(to: .error) } else { showLists(to: .standard) }
    }

    func showLists(to output: Output) {
        tally.skippedContent.showLists(to: output)
        report.show(to: output)
    }
}

extension BookingRequest {
    /// Whether an outcome belongs to this request, and not to another one with the same id, as far as its fields tell.
    fileprivate func isBooked(in outcome: BookingOutcome) -> Bool {
        outcome.passengerName?.cleaned == passengerName && outcome.passengerAge == passengerAge
            && outcome.email?.lowercased() == email.lowercased() && outcome.destination == destination
            && outcome.hasPet == hasPet && outcome.hasPromotion == hasPromotion
    }
}
