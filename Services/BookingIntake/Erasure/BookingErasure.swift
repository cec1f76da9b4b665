import CarameloContract
import CarameloPostgres

/// The statements that remove a person's data. The caller has locked the affected groups and bookings.
enum BookingErasure {
    static func erase(_ matches: AddressMatches, by author: String, on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        try removePersonalData(from: matches.current, by: author, on: connection)
        try remove(matches.caseVariants, from: matches.former, on: connection)
        try detachFromCustomers(matches.current, on: connection)
    }

    /// Removes the personal fields of bookings, including their former values.
    private static func removePersonalData(
        from bookings: [StoredBooking], by author: String, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        if bookings.isEmpty { return }
        let numbers = PostgresBinding(.ints(bookings.map(\.number)))
        try connection.run(
            """
            UPDATE bookings SET \(PassengerField.personal.list { "\(sql: $0.column) = NULL" }), customer = NULL,
                confirmed_as = \(.withoutPersonalData("confirmed_as")),
                erased_at = now(), erased_by = \(author)
            WHERE number = ANY(\(numbers)::bigint[])
            """)
        try removeUncheckedTexts(from: bookings.filter { $0.status == .rejected }, on: connection)
        try UndeliveredEvents.removePersonalData(of: bookings.map(\.number), on: connection)
        try connection.run(
            """
            UPDATE booking_changes SET details = \(.withoutPersonalData("details"))
            WHERE booking_number = ANY(\(numbers)::bigint[])
            """)
        try connection.run("DELETE FROM comments WHERE booking_number = ANY(\(numbers)::bigint[])")
        // Deduplication keys are no longer needed, because an erased booking refuses new names and addresses.
        try connection.run("DELETE FROM commands WHERE request_id = ANY(\(bookings.map(\.requestID))::text[])")
        try connection.run(
            """
            DELETE FROM repeatable_commands WHERE command = ANY(ARRAY(SELECT command FROM repeatable_commands
                WHERE request_id = ANY(\(bookings.map(\.requestID))::text[]) AND field = ANY(\(Edit.personalFields)::text[])))
            """)
        try eraseHashes(of: bookings, on: connection)
    }

    /// Keeps only those texts of rejected requests that the installation knows, because the sender may have put a name
    /// into any field, or into the name of a field.
    private static func removeUncheckedTexts(from bookings: [StoredBooking], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        if bookings.isEmpty { return }
        try connection.run(
            """
            UPDATE bookings b SET
                destination = (SELECT d.destination FROM destinations d WHERE d.destination = b.destination),
                flight_id = (SELECT f.flight_id FROM flights f WHERE f.flight_id = b.flight_id),
                problems = (
                    SELECT jsonb_build_object('problems', jsonb_agg(
                        CASE WHEN p ->> 'field' = ANY(\(BookingRequest.fieldNames)::text[]) THEN p
                        ELSE p || '{"field": "body", "problem": "had a problem whose description was erased"}' END
                        ORDER BY place))
                    FROM jsonb_array_elements(b.problems -> 'problems') WITH ORDINALITY AS e(p, place)
                    HAVING count(*) > 0)
            WHERE number = ANY(\(bookings.map(\.number))::bigint[])
            """)
    }

    /// Removes a former address from bookings, and nothing else.
    private static func remove(
        _ caseVariants: [String], from bookings: [StoredBooking], on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        if bookings.isEmpty { return }
        let numbers = PostgresBinding(.ints(bookings.map(\.number)))
        let erased: PostgresStatement = "ANY(\(PostgresBinding(.texts(caseVariants)))::text[])"
        // The points are deleted with the address that earned them, so the booking is left without a customer.
        // Otherwise its cancellation would deduct the points from the current address, which never received them.
        let rows = try connection.run(
            """
            UPDATE bookings SET customer = CASE WHEN customer = \(erased) THEN '' ELSE customer END,
                confirmed_as = CASE WHEN confirmed_as ->> 'email' = \(erased)
                    THEN confirmed_as - 'email' ELSE confirmed_as END
            WHERE number = ANY(\(numbers)::bigint[]) AND (customer = \(erased) OR confirmed_as ->> 'email' = \(erased))
            RETURNING number
            """)
        let requestedWithIt = Set(try rows.map { row throws(PostgresError) in try row.int("number") })
        try eraseHashes(of: bookings.filter { requestedWithIt.contains($0.number) }, on: connection)
        let changes: PostgresStatement = "booking_number = ANY(\(numbers)::bigint[])"
        for path: PostgresStatement in ["'{before,email}'", "'{after,email}'"] {
            try connection.run(
                """
                UPDATE booking_changes SET details = details #- \(path) WHERE \(changes) AND details #>> \(path) = \(erased)
                """)
        }
        try UndeliveredEvents.remove(caseVariants, of: bookings.map(\.number), on: connection)
    }

    private static func eraseHashes(of bookings: [StoredBooking], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        let erased: PostgresStatement = "content_hash = \(constant: StoredBooking.erasedHash)"
        try connection.run("UPDATE bookings SET \(erased) WHERE number = ANY(\(bookings.map(\.number))::bigint[])")
        try connection.run("UPDATE groups SET \(erased) WHERE group_id = ANY(\(bookings.map(\.groupID))::text[])")
    }

    /// Removes erased bookings from their customers' rows, and deletes the customers who have no other booking. A
    /// booking's customer is the address with which it was requested, which may differ from the erased address.
    ///
    /// A confirmed booking still counts in `customers.bookings`, and is replaced by a 0 in `latest`. A later erasure
    /// can then tell that only erased bookings remain.
    private static func detachFromCustomers(_ bookings: [StoredBooking], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        let earning = bookings.filter { $0.status != .rejected }
        if earning.isEmpty { return }
        let emails = PostgresBinding(.texts(earning.map(\.customer)))
        let numbers = PostgresBinding(.ints(earning.map(\.number)))
        let counted = earning.filter { $0.status == .confirmed }.map(\.customer)
        try connection.run("SELECT 1 FROM customers WHERE email = ANY(\(emails)::text[]) ORDER BY email FOR UPDATE")
        try connection.run(
            """
            UPDATE customers c
            SET latest = ARRAY(SELECT 0::bigint FROM unnest(\(counted)::text[]) AS e WHERE e = c.email)
                || ARRAY(SELECT n FROM unnest(c.latest) AS n WHERE n <> ALL(\(numbers)::bigint[]))
            WHERE email = ANY(\(emails)::text[])
            """)
        try connection.run(
            """
            DELETE FROM customers
            WHERE email = ANY(\(emails)::text[]) AND 0 = ALL(latest) AND bookings <= cardinality(latest)
            """)
    }
}

extension PostgresStatement {
    /// A JSON object without the personal fields, also within its members `before` and `after`.
    static func withoutPersonalData(_ json: PostgresStatement) -> PostgresStatement {
        PassengerField.personal.map(\.column).reduce(json) { json, name in
            "\(json) #- '{\(sql: name)}' #- '{before,\(sql: name)}' #- '{after,\(sql: name)}'"
        }
    }
}
