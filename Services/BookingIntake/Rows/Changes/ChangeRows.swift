import CarameloPostgres

/// The statements for the fields of a booking that `booking.change` can set, and for their revisions.
enum ChangeRows {
    /// Stores the values and revisions of changes. A booking keeps its customer, so the points stay with the address
    /// that earned them.
    /// - Returns: the bookings in their current state.
    static func apply(_ changes: [Change], on connection: isolated PostgresConnection) throws(PostgresError)
        -> [StoredBooking]
    {
        let numbers = changes.map(\.booking.number)
        var values: [InputColumn] = []
        for field in PassengerField.all {
            let name = field.name
            values.append(InputColumn(field.column, "text", .texts(changes.map { $0.values[field] })))
            values.append(InputColumn(field.revisionColumn, "bigint", .ints(changes.map { $0.revisions.values[name] })))
        }
        let assignments = values.list { column in
            let value: PostgresStatement = "coalesce(r.\(sql: column.name), b.\(sql: column.name))"
            // The installation's language is stored as no language.
            return "\(sql: column.name) = \(column.name.description == "language" ? "nullif(\(value), '')" : value)"
        }
        return try BookingRows.returned(
            by: """
                UPDATE bookings b SET \(assignments),
                    customer = nullif(coalesce(b.customer, b.email), coalesce(r.email, b.email)),
                    confirmed_as = \(StoredBooking.preservedDetails)
                FROM \((values + [InputColumn("number", "bigint", .ints(numbers))]).allRows)
                WHERE b.number = r.number AND b.number = ANY(\(numbers)::bigint[])
                RETURNING \(StoredBooking.columns)
                """, on: connection)
    }

    /// The revisions of the bookings' fields, by request id.
    static func revisions(of requestIDs: [String], on connection: isolated PostgresConnection) throws(PostgresError)
        -> [String: Revisions]
    {
        if requestIDs.isEmpty { return [:] }
        let rows = try connection.run(
            """
            SELECT request_id, \(PassengerField.all.list { "\(sql: $0.revisionColumn)" })
            FROM bookings WHERE request_id = ANY(\(requestIDs)::text[])
            """)
        var found: [String: Revisions] = [:]
        for row in rows {
            var revisions = Revisions()
            for field in PassengerField.all {
                revisions.values[field.name] = try row.optionalInt(field.revisionColumn)
            }
            found[try row.string("request_id")] = revisions
        }
        return found
    }
}
