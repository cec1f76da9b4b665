import CarameloCommandLine
import CarameloContract

/// Reports the result of each row. With `--json` it prints one object per row; otherwise it lists the first rows of
/// each kind at the end. The `--report` file receives all rows.
struct ImportReport: Sendable {
    /// One row, as `--json` prints it.
    private struct Row: Encodable {
        var line: Int
        /// Set only if several sheets are read.
        var sheet: String?
        var requestID: String?
        /// An outcome (`confirmed`, `rejected`, `cancelled`, `no_outcome`), `refused` for a reused id, or why the row
        /// was not sent (`problem`, `repeated`, `double`, `left_out`). Options add `recorded` (`--history`), `sent`
        /// (`--no-wait`), `valid` (`--dry-run`) and `skipped` (`--rejected`).
        var status: String
        var reason: String?
        var problem: String?
        var bookingNumber: Int?
        var totalPrice: Int?
        var currency: String?
        var bookedBefore: Bool?
        var ignored: [String]?

        init(_ location: RowLocation, _ requestID: String?, _ status: String, problem: String? = nil) {
            line = location.line
            sheet = location.sheet
            self.requestID = requestID
            self.status = status
            self.problem = problem
        }

        private enum CodingKeys: String, CodingKey {
            case line, sheet
            case requestID = "request_id"
            case status, reason, problem, ignored
            case bookingNumber = "booking_number"
            case totalPrice = "total_price"
            case currency
            case bookedBefore = "booked_before"
        }
    }

    let isJSON: Bool
    private var problems = RowList()
    private var refusals = RowList()
    private var duplicates = RowList()
    private var unanswered = RowList()
    private var newborns = RowList()
    private var ignoredValues = RowList()
    /// The file that `--report` names.
    var file: ImportReportFile?

    init(isJSON: Bool) { self.isJSON = isJSON }

    private func print(_ row: @autoclosure () -> Row) {
        if isJSON { Output.standard.line(JSON.encode(row())) }
    }

    /// Reports a row that has no outcome.
    mutating func add(
        _ row: ImportRow, _ status: String, _ problem: String? = nil, advice: String = "", isRejected: Bool = false
    ) {
        var printed = Row(row.location, row.request.requestID, status, problem: problem)
        if !row.ignored.isEmpty { printed.ignored = row.ignored }
        print(printed)
        file?.add(row, status, problem ?? "", advice, isRejected: isRejected)
    }

    /// Reports a row that is not sent, with its values as the file has them.
    mutating func add(_ record: ImportRecord, _ status: String, _ reason: String, advice: String) {
        let id = record.values.text(.requestID)
        if record.disposition.isRow { print(Row(record.location, id.isEmpty ? nil : id, status, problem: reason)) }
        if status == "problem" { problems.add(record.location, reason) }
        file?.add(record.location, status, reason, advice, record.values)
    }

    mutating func addDuplicate(_ row: ImportRow, _ reason: String) {
        duplicates.add(row.location, "\(row.request.passengerName.shown) is \(reason)")
        add(row, ImportReportFile.duplicate, reason, advice: ImportAdvice.duplicate)
    }

    mutating func addUnanswered(_ row: ImportRow) {
        unanswered.add(row.location, "request \(row.request.requestID)")
        add(row, "no_outcome", advice: ImportAdvice.again)
    }

    mutating func addNewborn(_ row: ImportRow) { newborns.add(row.location, row.request.passengerName.shown) }

    mutating func addIgnoredValues(_ row: ImportRow) {
        ignoredValues.add(row.location, row.ignored.joined(separator: ", "))
    }

    /// Reports a row whose id is already used by a different request. `outcome` belongs to that request.
    mutating func addReused(_ row: ImportRow, _ outcome: BookingOutcome) {
        let isRejected = outcome.status == .rejected
        let advice =
            isRejected ? "the other request was rejected: --rejected requests this row" : ImportAdvice.anotherID
        refusals.add(
            row.location,
            "request_id \(row.request.requestID) was used for another request: nothing was booked; \(advice)"
        )
        add(
            row, "refused", "request_id belongs to another request",
            advice: isRejected ? ImportAdvice.correct : ImportAdvice.anotherID, isRejected: isRejected)
    }

    /// Reports a past sale or a member of a group that the services have refused.
    /// - Parameter cause: a more specific explanation, which replaces the reason in the reply.
    mutating func addRefused(_ row: ImportRow, _ reply: CommandReply, because cause: String? = nil) {
        if let cause {
            refusals.add(row.location, cause)
            return add(row, "refused", cause, advice: "import the new rows of the group without the others")
        }
        let isReused = reply.code == .requestIDReused
        let problems = (reply.problems ?? []).map { "\($0.field) \($0.problem)" }.joined(separator: "; ")
        let reason =
            isReused
            ? "request_id \(row.request.requestID) belongs to another booking"
            : problems.isEmpty ? reply.detail ?? "no reason was given" : problems
        refusals.add(row.location, reason)
        add(row, "refused", reason, advice: isReused ? ImportAdvice.anotherID : ImportAdvice.correct)
    }

    /// - Parameter isBefore: whether the request was decided before this import started.
    mutating func add(_ row: ImportRow, _ outcome: BookingOutcome, before isBefore: Bool) {
        var printed = Row(row.location, outcome.requestID, outcome.status.rawValue)
        printed.reason = outcome.reason?.rawValue
        printed.problem = outcome.problems.map { Self.sentence($0, row.request) }
        if !row.ignored.isEmpty { printed.ignored = row.ignored }
        printed.bookingNumber = outcome.bookingNumber
        printed.totalPrice = outcome.totalPrice
        printed.currency = outcome.currency
        printed.bookedBefore = isBefore
        print(printed)
        // The outcome may belong to a retry of the row.
        let booked = row.renamed(outcome.requestID)
        switch outcome.status {
        case .confirmed: file?.add(booked, "confirmed")
        case .rejected:
            let code = outcome.reason ?? "rejected"
            let reason = printed.problem ?? Self.sentence(code, row.request)
            refusals.add(row.location, reason)
            let advice = ImportAdvice.rejected(code, problems: outcome.problems ?? [])
            file?.add(booked, "rejected", reason, advice, isRejected: true)
        case .cancelled:
            refusals.add(row.location, "the booking has since been cancelled")
            file?.add(booked, "cancelled", "the booking has since been cancelled")
        }
    }

    private static func sentence(_ problems: [Problem], _ request: BookingRequest) -> String {
        let seat = ": a booking to \(request.destination.shown) needs a seat on a flight"
        return problems.map { "\($0.field) \($0.problem)\($0.isMissingFlight ? seat : "")" }.joined(separator: "; ")
    }

    /// Describes the reason for a rejection, including the value that needs correction.
    private static func sentence(_ reason: BookingOutcome.Reason, _ request: BookingRequest) -> String {
        let sentence = reason.sentence
        if reason.concernsFlight { return "\(sentence): \((request.flightID ?? "").shown)" }
        guard reason == .unknownDestination else { return sentence }
        return "\(sentence): \(request.destination.shown)"
    }

    func show(to output: Output) {
        problems.show("Not sent:", to: output)
        duplicates.show("Not sent, because they may be duplicates:", to: output)
        refusals.show("Refused:", to: output)
        unanswered.show("No outcome yet:", to: output)
        ignoredValues.show("Unusable values, which are ignored:", to: output)
        newborns.show("Passengers aged 0, which may mean that the age is unknown:", to: output)
    }
}
