import CarameloContract
import CarameloPostgres

/// Inserts requests into the table `bookings`.
enum Insertion {
    /// Inserts the requests whose ids are new. The unique index on `request_id` rejects the other requests. The rows
    /// are inserted in the order of their ids, so that all replicas acquire locks in the same order.
    /// - Returns: the new bookings by request id. If an id occurs twice, only one of its requests is inserted.
    static func insert(_ requests: [NewBooking], _ settings: SaleSettings, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [String: StoredBooking]
    {
        let rows = try connection.run(statement(requests, settings, isSingle: requests.count == 1))
        let indices = Dictionary(
            zip(requests.map(\.request.requestID), requests.indices), uniquingKeysWith: { first, _ in first })
        var new: [String: StoredBooking] = [:]
        for row in rows {
            let id = try row.string("request_id")
            if let index = indices[id] { new[id] = try StoredBooking(requests[index], row) }
        }
        return new
    }

    /// Inserts requests within a transaction, unless one of their ids is known or repeated.
    /// - Returns: the bookings in the order of the requests; nil if nothing was inserted.
    static func insertAllOrNone(
        _ requests: [NewBooking], _ settings: SaleSettings, on connection: isolated PostgresConnection
    )
        throws(PostgresError) -> [StoredBooking]?
    {
        connection.enqueue("SAVEPOINT before_requests")
        let inserted = try insert(requests, settings, on: connection)
        if inserted.count == requests.count { return requests.compactMap { inserted[$0.request.requestID] } }
        try connection.execute(script: "ROLLBACK TO SAVEPOINT before_requests")
        return nil
    }

    /// Gives the handler its own connection, and makes PostgreSQL plan both forms of the insertion, so that the first
    /// booking is not delayed. Stores nothing.
    static func warmUp(_ database: Database) async {
        await database.pool.dedicateConnection()
        for isSingle in [true, false] { _ = try? await database.run(statement([], SaleSettings(), isSingle: isSingle)) }
    }

    /// The problem of a request without a flight, as JSON.
    private static let missingFlight = String(decoding: JSON.encode(SaleSettings.missingFlight), as: UTF8.self)

    /// Inserts requests as pending or rejected bookings. The contract defines the precedence of the rejection reasons:
    /// invalid, expired, unknown destination.
    /// - Parameter isSingle: whether to use the faster form for one request.
    private static func statement(_ bookings: [NewBooking], _ settings: SaleSettings, isSingle: Bool)
        -> PostgresStatement
    {
        let requests = bookings.map(\.request)
        // These columns use closures, because key paths to dynamic members would be resolved at run time.
        let contents = requests.map(\.contents)
        var stored = [
            InputColumn("request_id", "text", .texts(requests.map(\.requestID))),
            InputColumn("content_hash", "bigint", .ints(requests.map(\.contentHash))),
            InputColumn("passenger_age", "smallint", .ints(contents.map { $0.passengerAge })),
            InputColumn("customer", "text", .texts(contents.map(\.customer))),
            InputColumn("destination", "text", .texts(contents.map { $0.destination })),
            InputColumn("has_pet", "boolean", .bools(contents.map { $0.hasPet })),
            InputColumn("has_promotion", "boolean", .bools(contents.map { $0.hasPromotion })),
            InputColumn("publisher", "text", .texts(bookings.map(\.publisher))),
            InputColumn("requested_by", "text", .texts(bookings.map(\.storedAuthor))),
            InputColumn("group_id", "text", .texts(bookings.map(\.groupID))),
            InputColumn("has_askers", "boolean", .bools(bookings.map(\.hasReplyAddress))),
            InputColumn("expires_ms", "bigint", .times(contents.map { $0.expiresAt })),
            InputColumn("promised_total", "bigint", .ints(contents.map { $0.expectedTotal })),
        ]
        stored += PassengerField.all.map { InputColumn($0.column, "text", .texts(contents.map($0.inRequest))) }
        let problems = bookings.map { settings.problems(of: $0.request, formerEmail: $0.formerEmail) }
        let input =
            stored + [
                InputColumn("problems", "jsonb", .texts(problems.map { StoredProblems.json($0.always) })),
                InputColumn("needs_flight", "boolean", .bools(problems.map(\.ifDestinationHasFlights))),
            ]
        return """
            INSERT INTO bookings AS b (\(stored.names), problems, base_fare, tax, pet_tax,
                accepted_at, status, reason, settled_at, reads_spellings, accepted_epoch, settled_epoch)
            SELECT \(stored.qualifiedNames), p.problems,
                d.base_fare, d.tax, CASE WHEN r.has_pet THEN d.pet_tax ELSE 0 END,
                now(), CASE WHEN v.reason IS NULL THEN 'pending' ELSE 'rejected' END, v.reason,
                CASE WHEN v.reason IS NOT NULL THEN now() END, true,
                \(PostgresStatement.epoch), CASE WHEN v.reason IS NOT NULL THEN \(PostgresStatement.epoch) END
            FROM \(isSingle ? input.firstRow : input.allRows)
            LEFT JOIN destinations d ON d.destination = r.destination
            CROSS JOIN LATERAL (SELECT CASE
                WHEN r.needs_flight AND (SELECT true FROM flights f WHERE f.destination = r.destination LIMIT 1)
                THEN jsonb_build_object('problems', coalesce(r.problems -> 'problems', '[]') || \(missingFlight)::jsonb)
                ELSE r.problems END AS problems OFFSET 0) p
            CROSS JOIN LATERAL (SELECT CASE
                WHEN p.problems IS NOT NULL THEN 'invalid_request'
                WHEN r.expires_ms <= extract(epoch FROM now()) * 1000 THEN 'expired'
                WHEN d.destination IS NULL THEN 'unknown_destination' END AS reason) v
            WHERE r.request_id IS NOT NULL
            ORDER BY r.request_id COLLATE "C"
            ON CONFLICT (request_id) DO NOTHING
            RETURNING \(StoredBooking.generatedColumns)
            """
    }
}

extension NewBooking {
    /// The value of the column `requested_by`. Most requests come from their publisher, and leave the column empty.
    fileprivate var storedAuthor: String? { author == publisher && formerEmail == nil ? nil : author }
}

extension BookingContents {
    /// The value of the column `customer`: the e-mail address in lower case, or nil if the address is already in lower
    /// case. The two forms are compared byte by byte, as in the database.
    fileprivate var customer: String? {
        guard let email = self.email else { return nil }
        let key = email.lowercased()
        return email.utf8.elementsEqual(key.utf8) ? nil : key
    }
}
