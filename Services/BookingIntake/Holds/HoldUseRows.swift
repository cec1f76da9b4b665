import CarameloPostgres

/// The statements for the table `hold_uses`, which lists the bookings that have named each hold. The caller holds the
/// locks of the flights.
enum HoldUseRows {
    /// Queues the lookup of the passengers who have booked with these holds.
    static func find(_ named: [HeldSeats.Key], on connection: isolated PostgresConnection) -> Queued<
        [HeldSeats.Key: Set<HoldUser>]
    > {
        if named.isEmpty { return { [:] } }
        let lookup = connection.enqueue(
            """
            SELECT r.publisher, r.hold_id, r.flight_id, b.passenger_name, b.passenger_age, b.email
            FROM \(HeldSeatRows.input(Array(Set(named))).allRows),
                LATERAL (SELECT booking_number FROM hold_uses h WHERE \(HeldSeatRows.isNamed) OFFSET 0) h,
                LATERAL (SELECT passenger_name, passenger_age, email FROM bookings
                    WHERE number = h.booking_number LIMIT 1) b
            """)
        return { () throws(PostgresError) in
            var users: [HeldSeats.Key: Set<HoldUser>] = [:]
            for row in try connection.rows(of: lookup) {
                let key = HeldSeats.Key(hold: try HoldKey(row), flight: StoredKey(try row.string("flight_id")))
                users[key, default: []].insert(
                    HoldUser(
                        name: try row.optionalString("passenger_name"), age: try row.optionalInt("passenger_age"),
                        email: try row.optionalString("email")))
            }
            return users
        }
    }

    /// - Parameter uses: keyed by booking number.
    static func insert(_ uses: [Int: HeldSeats.Key], on connection: isolated PostgresConnection) {
        if uses.isEmpty { return }
        let input =
            HeldSeatRows.input(uses.map(\.value)) + [InputColumn("booking_number", "bigint", .ints(uses.map(\.key)))]
        connection.enqueue("INSERT INTO hold_uses (\(input.names)) SELECT \(input.names) FROM \(input.allRows)")
    }
}
