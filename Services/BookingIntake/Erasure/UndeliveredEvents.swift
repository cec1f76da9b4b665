import CarameloPostgres

/// Erases personal data from events that are still waiting to be published. Outcomes, changes and cancellations are
/// edited, because listeners need all of them. Only the events about the customer are deleted: `customer.registered`
/// and `loyalty.awarded`.
enum UndeliveredEvents {
    private static let eventColumns: [(table: PostgresStatement, column: PostgresStatement)] = [
        ("booking_changes", "event"), ("refused_events", "body"),
    ]
    private static let isAboutCustomer: PostgresStatement = "body::jsonb -> 'status' IS NULL"

    /// Removes all personal fields, and the texts that the erasure has removed from a rejected booking.
    static func removePersonalData(of numbers: [Int], on connection: isolated PostgresConnection) throws(PostgresError)
    {
        if numbers.isEmpty { return }
        let ofBookings: PostgresStatement = "booking_number = ANY(\(numbers)::bigint[])"
        try connection.run("DELETE FROM refused_events WHERE \(ofBookings) AND \(isAboutCustomer)")
        for (table, event) in eventColumns {
            try connection.run(
                """
                UPDATE \(table) SET \(event) = (\(.withoutPersonalData("\(event)::jsonb")))::text
                WHERE \(ofBookings) AND \(event) IS NOT NULL
                """)
        }
        try connection.run(
            """
            UPDATE refused_events SET body = (
                SELECT (body::jsonb - CASE WHEN b.destination IS NULL THEN 'destination' ELSE '' END
                    - CASE WHEN b.flight_id IS NULL THEN 'flight_id' ELSE '' END || coalesce(b.problems, '{}'))::text
                FROM bookings b WHERE b.number = booking_number)
            WHERE \(ofBookings) AND body::jsonb ->> 'status' = 'rejected'
            """)
    }

    /// Removes a former address. Where an event needs an address, the event gets the booking's current address instead.
    static func remove(_ caseVariants: [String], of numbers: [Int], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        let ofBookings: PostgresStatement = "booking_number = ANY(\(numbers)::bigint[])"
        let erased: PostgresStatement = "ANY(\(caseVariants)::text[])"
        try connection.run(
            "DELETE FROM refused_events WHERE \(ofBookings) AND \(isAboutCustomer) AND body::jsonb ->> 'email' = \(erased)"
        )
        for (table, event) in eventColumns {
            try connection.run(
                """
                UPDATE \(table) SET \(event) = (\(event)::jsonb #- '{before,email}')::text
                WHERE \(ofBookings) AND \(event)::jsonb #>> '{before,email}' = \(erased)
                """)
            try connection.run(
                """
                UPDATE \(table) SET \(event) = (\(event)::jsonb
                    || (SELECT jsonb_build_object('email', email) FROM bookings WHERE number = booking_number))::text
                WHERE \(ofBookings) AND \(event)::jsonb ->> 'email' = \(erased)
                """)
        }
    }
}
