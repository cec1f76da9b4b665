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
        /// An outcome (`confirmed`, `rejected`, `cancelled`, `no_outcome`), `refused` for a reused id, `changed`, or
        /// why the row was not sent (`problem`, `repeated`, `double`, `left_out`). Options add `recorded` (`--history`), `sent`
        /// (`--no-wait`), `valid` (`--dry-run`) and `skipped` (`--rejected`).
        var status: String
        var reason: String?
        var problem: String?
        var bookingNumber: Int?
        var totalPrice: Int?
        var currency: String?
        var bookedBefore: Bool?
        var bookedAt: Timestamp?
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
            case bookedAt = "booked_at"
        }
    }

    let isJSON: Bool
    private var problems = RowList()
    private var refusals = RowList()
    private var duplicates = RowList()
    private var unanswered = RowList()
    private var changed = RowList()
    private var stillBooked = RowList()
    private var skipped = RowList()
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
        _ row: ImportRow, _ status: String, _ problem: String? = nil, advice: String = "", isRejected: Bool = false,
        booking: StoredRequest? = nil
    ) {
        var printed = Row(row.location, row.request.requestID, status, problem: problem)
        printed.bookingNumber = booking?.number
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

    mutating func addDuplicate(_ row: ImportRow, _ reason: String, of booking: StoredRequest?) {
        duplicates.add(row.location, "\(row.request.passengerName.shown) is \(reason)")
        add(row, ImportReportFile.duplicate, reason, advice: ImportAdvice.duplicate, booking: booking)
    }

    /// Reports a row that differs from its booking in these fields.
    mutating func addChanged(_ row: ImportRow, _ booking: StoredRequest, in fields: [String]) {
        let reason = "\(booking.shown) now \(booking.sentence(differingIn: fields))"
        changed.add(row.location, reason)
        add(row, "changed", reason, advice: ImportAdvice.changed, booking: booking)
    }

    /// Reports a row that is left out, although its passenger has a booking.
    mutating func addStillBooked(_ record: ImportRecord, _ booking: StoredRequest) {
        let state = booking.ticket.flight == nil ? "is still \(booking.status.rawValue)" : "still has its seat"
        let flight = booking.ticket.flight.map { " on flight \($0.shown)" } ?? ""
        let reason = "\(record.disposition.reportEntry?.reason ?? ""), but \(booking.shown) \(state)\(flight)"
        stillBooked.add(record.location, reason)
        var printed = Row(record.location, booking.requestID, ImportReportFile.leftOut, problem: reason)
        printed.bookingNumber = booking.number
        print(printed)
        file?.add(record.location, ImportReportFile.leftOut, reason, ImportAdvice.stillBooked, record.values)
    }

    mutating func addSkipped(_ row: ImportRow, _ reason: ImportTally.Skipped) {
        if reason != .booked { skipped.add(row.location, reason.sentence) }
        add(row, "skipped", reason.sentence)
    }

    mutating func addUnanswered(_ row: ImportRow) {
        unanswered.add(row.location, "request \(row.request.requestID)")
        add(row, "no_outcome", advice: ImportAdvice.again)
    }

    mutating func addNewborn(_ row: ImportRow) { newborns.add(row.location, row.request.passengerName.shown) }

    mutating func addIgnoredValues(_ row: ImportRow) {
        ignoredValues.add(row.location, row.ignored.joined(separator: ", "))
    }

    /// Reports a row whose id is already used by a different request.
    /// - Parameter other: that request; nil if the login may not see it.
    mutating func addReused(_ row: ImportRow, by other: StoredRequest?) {
        let isRejected = other?.status == .rejected
        let advice =
            isRejected ? "the other request was rejected: --rejected requests this row" : ImportAdvice.anotherID
        var request = other?.isErased == true ? "a request whose name has been erased" : "another request"
        if let other, case let fields = row.differences(from: other), !fields.isEmpty {
            request += ", which \(other.sentence(differingIn: fields))"
        }
        refusals.add(
            row.location, "request_id \(row.request.requestID) was used for \(request): nothing was booked; \(advice)")
        add(
            row, "refused", "request_id belongs to \(request)",
            advice: isRejected ? ImportAdvice.correct : ImportAdvice.anotherID, isRejected: isRejected)
    }

    /// Reports a past sale or a member of a group that the services have refused.
    mutating func addRefused(_ row: ImportRow, _ reply: CommandReply) {
        let isReused = reply.code == .requestIDReused
        let problems = (reply.problems ?? []).map { "\($0.field) \($0.problem)" }.joined(separator: "; ")
        let reason =
            isReused
            ? "request_id \(row.request.requestID) belongs to another booking"
            : problems.isEmpty ? reply.detail ?? "no reason was given" : problems
        refusals.add(row.location, reason)
        add(row, "refused", reason, advice: isReused ? ImportAdvice.anotherID : ImportAdvice.correct)
    }

    /// Reports the outcome of a row.
    /// - Parameter bookedAt: the time of the request, if an earlier run has sent it.
    mutating func add(_ row: ImportRow, _ booking: StoredRequest, as status: String, bookedAt: Timestamp?) {
        var printed = Row(row.location, booking.requestID, status)
        printed.reason = booking.reason?.rawValue
        printed.problem = booking.problems.map { Self.sentence($0, row.request) }
        if !row.ignored.isEmpty { printed.ignored = row.ignored }
        printed.bookingNumber = booking.number
        printed.totalPrice = booking.ticket.sale?.price.total
        printed.currency = booking.currency
        printed.bookedBefore = bookedAt != nil
        printed.bookedAt = bookedAt
        print(printed)
        switch booking.status {
        case .confirmed, .pending: file?.add(row, status)
        case .rejected:
            let code = booking.reason ?? "rejected"
            let reason = printed.problem ?? Self.sentence(code, row.request)
            refusals.add(row.location, reason)
            file?.add(
                row, status, reason, ImportAdvice.rejected(code, problems: booking.problems ?? []), isRejected: true)
        case .cancelled:
            let reason = "\(booking.shown) has been \(booking.reason == .exchanged ? "exchanged" : "cancelled")"
            refusals.add(row.location, reason)
            file?.add(row, status, reason, ImportAdvice.cancelled)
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
        duplicates.show("Not booked, because they may be duplicates:", to: output)
        changed.show("Not sent, because they differ from their bookings:", to: output)
        stillBooked.show("Left out, but still booked:", to: output)
        skipped.show("Not requested again:", to: output)
        refusals.show("Refused:", to: output)
        unanswered.show("No outcome yet:", to: output)
        ignoredValues.show("Unusable values, which are ignored:", to: output)
        newborns.show("Passengers aged 0, which may mean that the age is unknown:", to: output)
    }
}

extension StoredRequest {
    /// Names the fields in which the booking differs from a row, and its flight if that is one of them.
    func sentence(differingIn fields: [String]) -> String {
        let flight = fields.contains("flight") ? ticket.flight.map { ", and is on flight \($0.shown)" } : nil
        return "differs in \(fields.inWords)\(flight ?? "")"
    }
}
