import CarameloContract
import CarameloPostgres

/// The statements that confirm pending bookings. Each statement also awards the points, registers new customers, adds
/// the bookings to the outbox, and returns the confirmed bookings. A booking whose promised total differs from the
/// price is skipped.
///
/// A flight's schedule is read after its bookings are locked, and `flight.schedule` takes the same locks. Either the
/// confirmation therefore contains the new schedule, or `flight.schedule` sees the confirmed booking and publishes
/// `booking.changed`.
enum Confirmation {
    /// Confirms the bookings and reads their parties, in one round trip. Then reads what only some batches need: the
    /// bookings that were not confirmed, and the reply addresses.
    static func confirm(_ prices: [BookingPriced], _ sale: SaleSettings, on connection: isolated PostgresConnection)
        throws(PostgresError) -> PriceBatch
    {
        let distinct = Array(Dictionary(prices.map { ($0.bookingNumber, $0) }, uniquingKeysWith: { $1 }).values)
        let numbers = distinct.map(\.bookingNumber)
        let parties = PartyRows.lock(ofBookings: numbers, on: connection)
        let confirmation = connection.enqueue(distinct.count == 1 ? single(distinct[0], sale) : batch(distinct, sale))
        var result = PriceBatch()
        result.parties = try PartyRows.read(parties, ofBookings: numbers, on: connection)
        result.update(try connection.rows(of: confirmation).map(StoredBooking.init))
        result.confirmed = Set(result.bookings.keys)
        let others = numbers.filter { result.bookings[$0] == nil }
        if !others.isEmpty {
            result.update(try BookingRows.select(where: "number = ANY(\(others)::bigint[])", on: connection))
        }
        result.replyAddresses = try ReplyAddressRows.select(of: result.bookings.values, on: connection)
        return result
    }

    /// Prepares the statements, as ``Insertion/warmUp(_:)`` does for requests.
    static func warmUp(_ database: Database, _ sale: SaleSettings) async {
        await database.pool.dedicateConnection()
        _ = try? await database.inStatements { connection throws(PostgresError) in
            connection.enqueue(single(nil, sale))
            return try confirm([], sale, on: connection)
        }
    }

    /// Confirms a batch. A new customer's bonus goes to their first booking in the batch.
    ///
    /// The statement is written for speed:
    /// - Each UPDATE or lock has one source. PostgreSQL copies every row of each further joined source, which costs a
    ///   fifth of the statement's time.
    /// - First bookings are looked up with IN, not joined. PostgreSQL expects one row there and would choose a nested
    ///   loop, which takes half of the time for 256 bookings.
    /// - Each flight's schedule is read once, not once per booking. The full join acts as a left join here, but
    ///   PostgreSQL cannot execute it as a nested loop.
    private static func batch(_ prices: [BookingPriced], _ sale: SaleSettings) -> PostgresStatement {
        let numbers = PostgresBinding(.ints(prices.map(\.bookingNumber)))
        let points = prices.map(sale.points)
        return """
            WITH locked AS (
                SELECT number, request_id, flight_id, promised_total, coalesce(customer, email) AS customer FROM bookings
                WHERE number = ANY(\(numbers)::bigint[]) AND status = 'pending' ORDER BY number FOR UPDATE
            ), open AS (
                SELECT * FROM locked JOIN
                    unnest(\(numbers)::bigint[], \(prices.map(\.requestID))::text[],
                        \(prices.map(\.discount))::bigint[], \(prices.map(\.totalPrice))::bigint[], \(points)::bigint[])
                    AS p(number, request_id, discount, total_price, points) USING (number, request_id)
                WHERE (promised_total <> total_price) IS NOT TRUE
            ), earned AS (
                SELECT customer, min(number) AS first, count(*) AS bookings, sum(points) AS points,
                    array_agg(number) AS numbers
                FROM open GROUP BY customer
            ), served AS (\(CustomerRows.award("earned"))), outbox AS (INSERT INTO announcements (first_number, numbers)
                SELECT min(number), array_agg(number) FROM open HAVING count(*) > 0 ON CONFLICT DO NOTHING
            ), schedules AS MATERIALIZED (
                SELECT flight_id, departure_of(flight_id) AS departure, schedule_of(flight_id) AS schedule,
                    zones_of(flight_id) AS zones
                FROM open WHERE flight_id IS NOT NULL GROUP BY flight_id
            ), priced AS MATERIALIZED (
                SELECT number, discount, total_price, points, departure, schedule, zones,
                    number IN (SELECT first FROM earned) AND customer IN (SELECT email FROM served WHERE is_new) AS is_first
                FROM open FULL JOIN schedules USING (flight_id)
            )
            UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = p.discount,
                total_price = p.total_price, confirmed_departure = p.departure, confirmed_schedule = p.schedule,
                \(CustomerRows.awarded("p.points", isFirst: "p.is_first")), settled_epoch = \(.epoch)
            FROM priced p WHERE b.number = p.number
            RETURNING \(confirmedColumns.ofBatch)
            """
    }

    /// Confirms one booking, or no booking if `price` is nil. This form has no joins, and takes a third less time.
    private static func single(_ price: BookingPriced?, _ sale: SaleSettings) -> PostgresStatement {
        let number = PostgresBinding(.int(price?.bookingNumber))
        let points = PostgresBinding(.int(price.map(sale.points)))
        return """
            WITH open AS (
                SELECT number, coalesce(customer, email) AS customer, \(points)::bigint AS points, 1 AS bookings,
                    ARRAY[number] AS numbers
                FROM bookings
                WHERE number = \(number)::bigint AND request_id = \(price?.requestID)::text AND status = 'pending'
                    AND (promised_total <> \(price?.totalPrice)::bigint) IS NOT TRUE
                FOR UPDATE
            ), served AS (\(CustomerRows.award("open"))), outbox AS (INSERT INTO announcements (first_number, numbers)
                SELECT number, numbers FROM open ON CONFLICT DO NOTHING
            )
            UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = \(price?.discount)::bigint,
                total_price = \(price?.totalPrice)::bigint, settled_epoch = \(.epoch),
                confirmed_departure = departure_of(b.flight_id), confirmed_schedule = schedule_of(b.flight_id),
                \(CustomerRows.awarded("\(points)::bigint", isFirst: "s.is_new"))
            FROM served s WHERE b.number = \(number)::bigint
            RETURNING \(confirmedColumns.ofOne)
            """
    }

    /// The statements have just read the schedule, so they return it without another lookup.
    private static let confirmedColumns = (
        ofBatch: StoredBooking.columns(schedule: "b.confirmed_schedule", zones: "p.zones"),
        ofOne: StoredBooking.columns(schedule: "b.confirmed_schedule", zones: "zones_of(b.flight_id)")
    )
}
