import CarameloContract
import CarameloPostgres

/// A row of `booking_changes` that has had an event.
struct StoredChange: Sendable {
    let change: Int
    let changedAt: Timestamp
    let epoch: Int?
    /// Nil if a release up to 0.3 has stored it.
    let reason: BookingChanged.Reason?
    let details: ChangeDetails?
    let origin: String?
    let arrivesAt: Timestamp?

    init(_ row: PostgresRow) throws(PostgresError) {
        change = try row.int("change")
        changedAt = try row.time("changed_ms")
        epoch = try row.optionalInt("epoch")
        reason = try row.optionalString("reason").flatMap { BookingChanged.Reason(rawValue: $0) }
        details = try row.optionalString("details").flatMap(ChangeDetails.init(json:))
        origin = try row.optionalString("origin")
        arrivesAt = try row.optionalTime("arrives_ms")
    }

    /// The former values as its event had them; nil if they are not stored, or erased.
    fileprivate var before: BookingChanged.Before? {
        guard let details, var before = details.before, let after = details.after else { return nil }
        guard (before.email == nil) == (after.email == nil) else { return nil }
        for field in after.fields where before[field] == nil { before[field] = "" }
        return before.orNil
    }
}

extension PostgresConnection {
    /// The changes of bookings since a time, oldest first, by booking number.
    func changes(of numbers: [Int], since: Timestamp) throws(PostgresError) -> [Int: [StoredChange]] {
        let rows = try run(
            """
            SELECT booking_number, change, (date_part('epoch', changed_at) * 1000)::bigint AS changed_ms, epoch, reason,
                details, origin, arrives_ms
            FROM booking_changes
            WHERE booking_number = ANY(\(numbers)::bigint[]) AND change > 0 AND changed_at >= \(time: since)
            ORDER BY booking_number, change
            """)
        var changes: [Int: [StoredChange]] = [:]
        for row in rows { changes[try row.int("booking_number"), default: []].append(try StoredChange(row)) }
        return changes
    }
}

extension StoredBooking {
    /// Makes the events of its latest changes again, by undoing one after the other from its present values. It stops
    /// at a change whose former values are unknown.
    /// - Parameter changes: oldest first, as are the events.
    func events(ofLatest changes: [StoredChange]) -> [BookingChanged] {
        var departure = booking.status == .cancelled ? cancellation?.departure : booking.departsAt
        guard !booking.isErased, booking.flightID == nil || departure != nil else { return [] }
        var outcome = current
        var events: [BookingChanged] = []
        for change in changes.reversed() {
            guard let before = change.before, let reason = change.reason else { break }
            outcome.origin = change.origin
            outcome.arrivesAt = change.arrivesAt
            let event = BookingChanged(
                outcome, at: change.changedAt, departsAt: departure, change: change.change, reason: reason,
                before: before)
            events.append(event.inEpoch(change.epoch))
            for field in before.fields where field.isPublished {
                outcome[keyPath: field.inOutcome] = before[field] == "" ? nil : before[field]
            }
            departure = before.flightID == "" ? nil : (before.departsAt ?? departure)
        }
        return events.reversed()
    }
}
