import CarameloContract
import CarameloPostgres
import Logging
import Metrics

/// The statements with which a sale uses held seats.
enum HeldSeatRows {
    /// Queues the lookup of the holds that new bookings name. The locks of the flights must precede it, so that no
    /// other transaction can change these holds.
    /// - Returns: a function that reads the result, without the holds that have expired on the locked flights.
    static func find(_ named: [HeldSeats.Key], on connection: isolated PostgresConnection) -> (SeatInventory)
        throws(PostgresError) -> [HeldSeats.Key: HeldSeats]
    {
        let keys = Array(Set(named))
        if keys.isEmpty { return { _ in [:] } }
        let lookup = connection.enqueue(
            """
            SELECT h.publisher, h.hold_id, h.flight_id, h.seats, h.base_fare, h.tax, h.pet_tax, h.discount, h.departs_ms,
                \(milliseconds: "h.expires_at") AS expires_ms
            FROM \(input(keys).allRows), LATERAL (SELECT * FROM held_seats h WHERE \(isNamed) LIMIT 1) h
            """)
        return { flights throws(PostgresError) in
            var holds: [HeldSeats.Key: HeldSeats] = [:]
            for row in try connection.rows(of: lookup) {
                let key = HeldSeats.Key(hold: try HoldKey(row), flight: StoredKey(try row.string("flight_id")))
                // Expiry is checked against the time at which the flight's held seats were counted, so that both agree.
                guard let now = flights[key.flight.text]?.heldAt, try row.time("expires_ms") > now else { continue }
                holds[key] = HeldSeats(
                    fare: try FareAmounts(row, discount: row.optionalInt("discount")),
                    departsAt: try row.optionalTime("departs_ms"), seats: try row.int("seats"))
            }
            return holds
        }
    }

    /// Returns the amounts of named holds that are no longer valid. Counts and logs the holds that their publisher does
    /// not have for the request's flight; the usual cause is a request without the publisher's name.
    static func ended(among invalid: [HeldSeats.Key], logger: Logger, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [HeldSeats.Key: FareAmounts]
    {
        if invalid.isEmpty { return [:] }
        let known = try HoldRows.find(invalid.map(\.hold), on: connection)()
        var fares: [HeldSeats.Key: FareAmounts] = [:]
        for key in invalid { fares[key] = known[key.hold]?.fare(on: key.flight) }
        let unknown = invalid.filter { fares[$0] == nil }
        guard let first = unknown.first?.hold else { return fares }
        Counter(label: "caramelo.unknown_holds").increment(by: unknown.count)
        logger.warning(
            "requests name an unknown hold; check that their flight and their routing key match the hold",
            metadata: ["count": "\(unknown.count)", "publisher": "\(first.publisher)", "hold_id": "\(first.id)"])
        return fares
    }

    /// Stores the remaining seats, and deletes the rows that have none.
    static func store(_ holds: [HeldSeats.Key: HeldSeats], on connection: isolated PostgresConnection) {
        let used = holds.filter { $0.value.used > 0 }
        if used.isEmpty { return }
        let remaining = InputColumn("remaining", "int", .ints(used.map(\.value.remaining)))
        // The subquery forces one index lookup for each row, whatever size PostgreSQL expects of the table.
        connection.enqueue(
            """
            WITH used AS MATERIALIZED (
                SELECT (SELECT h.ctid FROM held_seats h WHERE \(isNamed)) AS place, r.remaining
                FROM \((input(used.map(\.key)) + [remaining]).allRows)
            ), emptied AS (DELETE FROM held_seats WHERE ctid = ANY(ARRAY(SELECT place FROM used WHERE remaining = 0)))
            UPDATE held_seats h SET seats = (SELECT remaining FROM used WHERE place = h.ctid)
            WHERE ctid = ANY(ARRAY(SELECT place FROM used WHERE remaining > 0))
            """)
    }

    static let isNamed: PostgresStatement = "\(HoldKey.isNamed) AND h.flight_id = r.flight_id"

    static func input(_ keys: [HeldSeats.Key]) -> [InputColumn] {
        HoldKey.input(keys.map(\.hold)) + [InputColumn("flight_id", "text", .texts(keys.map(\.flight.text)))]
    }
}
