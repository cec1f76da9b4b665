import CarameloContract
import CarameloPostgres
import Logging
import Metrics

/// The valid holds that new bookings name. Their flights are locked, so no other transaction changes them.
struct HeldSeats {
    private struct Key: Hashable {
        let hold: HoldKey
        let flight: StoredKey
    }

    private var holds: [Key: (fare: FareAmounts, departsAt: Timestamp?, seats: Int, used: Int)] = [:]

    init(
        for bookings: [StoredBooking], _ flights: LockedFlights, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let keys = Array(Set(bookings.compactMap(Self.key)))
        if keys.isEmpty { return }
        let rows = try connection.run(
            """
            SELECT h.publisher, h.hold_id, h.flight_id, h.seats, h.base_fare, h.tax, h.pet_tax, h.departs_ms,
                \(milliseconds: "h.expires_at") AS expires_ms
            FROM \(Self.input(keys).allRows), LATERAL (SELECT * FROM held_seats h WHERE \(Self.isNamed) LIMIT 1) h
            """)
        for row in rows {
            let key = Key(hold: try HoldKey(row), flight: StoredKey(try row.string("flight_id")))
            // A hold is valid exactly if its flight counts its seats as held.
            guard let now = flights[key.flight.text]?.heldAt, try row.time("expires_ms") > now else { continue }
            holds[key] = (try FareAmounts(row), try row.optionalTime("departs_ms"), try row.int("seats"), 0)
        }
    }

    /// The held fare; nil unless the booking's hold has a seat left on the booking's flight.
    func fare(for booking: StoredBooking) -> FareAmounts? {
        guard let key = Self.key(of: booking), let hold = holds[key], hold.used < hold.seats else { return nil }
        return hold.fare
    }

    /// The departure at the time of the booking's hold.
    func departure(for booking: StoredBooking) -> Timestamp? { Self.key(of: booking).flatMap { holds[$0]?.departsAt } }

    /// Counts and logs the bookings whose publishers have no such hold. The usual cause is a request without `user_id`,
    /// which otherwise goes unnoticed until the request is refused the last seat by its own hold.
    func reportUnknown(
        among bookings: [StoredBooking], to logger: Logger, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let invalid = bookings.compactMap(Self.key).filter { holds[$0] == nil }.map(\.hold)
        if invalid.isEmpty { return }
        let known = try connection.holds(invalid)
        let unknown = invalid.filter { known[$0] == nil }
        guard let first = unknown.first else { return }
        Counter(label: "caramelo.unknown_holds").increment(by: unknown.count)
        logger.warning(
            "requests name an unknown hold; check that they have the user_id of the hold's publisher",
            metadata: ["count": "\(unknown.count)", "publisher": "\(first.publisher)", "hold_id": "\(first.id)"])
    }

    mutating func useSeat(for booking: StoredBooking) {
        if let key = Self.key(of: booking) { holds[key]?.used += 1 }
    }

    mutating func returnSeat(of booking: StoredBooking) {
        if let key = Self.key(of: booking) { holds[key]?.used -= 1 }
    }

    /// Stores the remaining seats, and deletes the rows that have none.
    func store(on connection: isolated PostgresConnection) throws(PostgresError) {
        let used = holds.filter { $0.value.used > 0 }
        if used.isEmpty { return }
        let remaining = InputColumn("remaining", "int", .ints(used.map { $0.value.seats - $0.value.used }))
        // The subquery forces one index lookup for each row, whatever size PostgreSQL expects of the table.
        try connection.run(
            """
            WITH used AS MATERIALIZED (
                SELECT (SELECT h.ctid FROM held_seats h WHERE \(Self.isNamed)) AS place, r.remaining
                FROM \((Self.input(used.map(\.key)) + [remaining]).allRows)
            ), emptied AS (DELETE FROM held_seats WHERE ctid = ANY(ARRAY(SELECT place FROM used WHERE remaining = 0)))
            UPDATE held_seats h SET seats = (SELECT remaining FROM used WHERE place = h.ctid)
            WHERE ctid = ANY(ARRAY(SELECT place FROM used WHERE remaining > 0))
            """)
    }

    private static let isNamed: PostgresStatement = "\(HoldKey.isNamed) AND h.flight_id = r.flight_id"

    private static func input(_ keys: [Key]) -> [InputColumn] {
        HoldKey.input(keys.map(\.hold)) + [InputColumn("flight_id", "text", .texts(keys.map(\.flight.text)))]
    }

    private static func key(of booking: StoredBooking) -> Key? {
        guard let id = booking.holdID, let publisher = booking.publisher, let flight = booking.flightID else {
            return nil
        }
        return Key(hold: HoldKey(publisher: publisher, id: id), flight: StoredKey(flight))
    }
}
