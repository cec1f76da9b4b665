import CarameloContract
import CarameloPostgres

/// A row of `booking_changes` for which a `booking.changed` was created.
struct StoredChange: Sendable {
    let change: Int
    let changedAt: Timestamp
    let epoch: Int?
    /// Nil if a release up to 0.3 stored the change.
    let reason: BookingChanged.Reason?
    let details: ChangeDetails?
    let origin: String?
    let arrivesAt: Timestamp?

    init(_ row: PostgresRow) throws(PostgresError) {
        change = try row.int("change")
        changedAt = try row.time("changed_ms")
        epoch = try row.optionalInt("epoch")
        reason = try row.optionalString("reason").map(BookingChanged.Reason.init(rawValue:))
        details = try row.optionalString("details").flatMap(ChangeDetails.init(json:))
        origin = try row.optionalString("origin")
        arrivesAt = try row.optionalTime("arrives_ms")
    }

    /// Selects the changes of bookings that meet a condition, for ``byBooking(_:)``.
    static func select(of numbers: [Int], where condition: PostgresStatement) -> PostgresStatement {
        """
        SELECT booking_number, change, \(milliseconds: "changed_at") AS changed_ms, epoch, reason, details, origin,
            arrives_ms
        FROM booking_changes WHERE booking_number = ANY(\(numbers)::bigint[]) AND \(condition)
        ORDER BY booking_number, change
        """
    }

    /// The changes of each booking, oldest first, by booking number.
    static func byBooking(_ rows: PostgresRows) throws(PostgresError) -> [Int: [StoredChange]] {
        var changes: [Int: [StoredChange]] = [:]
        for row in rows { changes[try row.int("booking_number"), default: []].append(try StoredChange(row)) }
        return changes
    }

    /// The previous values as they appeared in the event; nil if they were not stored or have been erased.
    var before: BookingChanged.Before? {
        guard let details, var before = details.before, let after = details.after else { return nil }
        guard (before.email == nil) == (after.email == nil) else { return nil }
        for field in after.fields where before[field] == nil { before[field] = "" }
        return addsArrival ? before : before.orNil
    }

    /// Whether the flight got an arrival time that it had lacked.
    var addsArrival: Bool { details?.before?.arrivesAt == nil && details?.after?.arrivesAt != nil }
}
