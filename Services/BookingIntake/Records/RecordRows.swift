import CarameloContract
import CarameloPostgres

/// Inserts the bookings that another system has confirmed.
struct RecordRows: Sendable {
    let database: Database

    /// Stores the records that are new and valid, and registers their customers.
    /// - Returns: `stored` has the booking of each record, or nil if the record is invalid or reuses an id. `new` has
    ///   the request ids that were inserted.
    func insert(_ records: [(record: BookingRecord, publisher: String)], lockWait: Duration) async throws -> (
        stored: [StoredBooking?], new: Set<String>
    ) {
        if records.isEmpty { return ([], []) }
        let valid = records.filter { $0.record.problems.isEmpty }
        let first = Dictionary(valid.map { ($0.record.request.requestID, $0) }, uniquingKeysWith: { first, _ in first })
        // All replicas take locks in the same order.
        let sorted = first.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
        let insertion = Self.insertion(sorted.map(\.value.record), from: sorted.map(\.value.publisher))
        let requestIDs = records.map(\.record.request.requestID)
        return try await database.inTransaction(lockWait: lockWait) { connection throws(PostgresError) in
            var new: Set<String> = []
            var firsts: [Int] = []
            for row in try connection.run(insertion) {
                new.insert(try row.string("request_id"))
                if try row.bool("is_first") { firsts.append(try row.int("number")) }
            }
            if !firsts.isEmpty {
                try connection.run("UPDATE bookings SET first_booking = true WHERE number = ANY(\(firsts)::bigint[])")
            }
            let stored = try BookingRows.select(where: "request_id = ANY(\(requestIDs)::text[])", on: connection)
            let byID = Dictionary(uniqueKeysWithValues: stored.map { ($0.requestID, $0) })
            let bookings = try records.map { entry throws(PostgresError) -> StoredBooking? in
                guard let booking = byID[entry.record.request.requestID] else { return nil }
                return try Duplicates.isDuplicate(entry.record, from: entry.publisher, of: booking, on: connection)
                    ? booking : nil
            }
            return (bookings, new)
        }
    }

    /// Inserts records, and returns a row for each new booking. `is_first` is true for a customer's first booking.
    private static func insertion(_ records: [BookingRecord], from publishers: [String]) -> PostgresStatement {
        let requests = records.map(\.request)
        let stored = [
            InputColumn("request_id", "text", .texts(requests.map(\.requestID))),
            InputColumn("content_hash", "bigint", .ints(records.map(\.contentHash))),
            InputColumn("expires_ms", "bigint", .times(requests.map(\.expiresAt))),
            InputColumn("passenger_name", "text", .texts(requests.map(\.passengerName))),
            InputColumn("passenger_age", "smallint", .ints(requests.map(\.passengerAge))),
            InputColumn("email", "text", .texts(requests.map(\.email))),
            InputColumn("destination", "text", .texts(requests.map(\.destination))),
            InputColumn("has_pet", "boolean", .bools(requests.map(\.hasPet))),
            InputColumn("has_promotion", "boolean", .bools(requests.map(\.hasPromotion))),
            InputColumn("base_fare", "bigint", .ints(records.map(\.price.baseFare))),
            InputColumn("discount", "bigint", .ints(records.map(\.price.discount))),
            InputColumn("tax", "bigint", .ints(records.map(\.price.tax))),
            InputColumn("pet_tax", "bigint", .ints(records.map(\.price.petTax))),
            InputColumn("total_price", "bigint", .ints(records.map(\.price.total))),
            InputColumn("phone", "text", .texts(requests.map(\.phone))),
            InputColumn("language", "text", .texts(requests.map { $0.language.flatMap(PassengerLanguage.code) })),
            InputColumn("publisher", "text", .texts(publishers)),
        ]
        let converted = [
            InputColumn("customer", "text", .texts(requests.map(\.customerKey))),
            InputColumn("confirmed_at", "bigint", .times(records.map(\.confirmedAt))),
        ]
        return """
            WITH new AS (
                INSERT INTO bookings (\(stored.names), customer, settled_at,
                    accepted_at, status, loyalty_points, first_booking, is_record, reads_spellings, settled_epoch)
                SELECT \(stored.qualifiedNames), nullif(r.customer, r.email), to_timestamp(r.confirmed_at / 1000.0),
                    now(), 'confirmed', 0, false, true, true, \(PostgresStatement.epoch)
                FROM \((stored + converted).allRows)
                ORDER BY r.request_id
                ON CONFLICT (request_id) DO NOTHING
                RETURNING request_id, number, coalesce(customer, email) AS customer
            ), earned AS (
                SELECT customer, min(number) AS first, count(*) AS bookings, array_agg(number) AS numbers
                FROM new GROUP BY customer
            ), served AS (INSERT INTO customers AS c (email, points, bookings, latest)
                SELECT customer, 0, bookings, numbers FROM earned ORDER BY customer
                ON CONFLICT (email) DO UPDATE SET bookings = c.bookings + excluded.bookings,
                    \(CustomerRows.keepLatestBookings)
                RETURNING email, xmax = 0 AS is_new
            )
            SELECT n.request_id, n.number, n.number = e.first AND s.is_new AS is_first
            FROM new n JOIN earned e USING (customer) JOIN served s ON s.email = n.customer
            """
    }
}
