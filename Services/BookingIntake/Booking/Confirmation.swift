import CarameloContract
import CarameloPostgres

/// The statements that confirm pending bookings. Each also awards the points, registers new customers and adds the
/// bookings to the outbox. It returns the confirmed bookings.
///
/// A new customer gets a bonus. `xmax = 0` is true for a row that the statement inserted, and false for one it updated.
extension PostgresStatement {
    /// Confirms a batch. A new customer's bonus goes to their first booking in it.
    ///
    /// Two things make it fast:
    /// - Each UPDATE or lock has one source. PostgreSQL copies every row of each further joined source, which costs a
    ///   fifth of the statement's time.
    /// - First bookings are looked up with IN, not joined. PostgreSQL expects one row there and would choose a nested
    ///   loop, which takes half of the time for 256 bookings.
    static func confirm(_ prices: [BookingPriced]) -> PostgresStatement {
        let numbers = PostgresBinding(.ints(prices.map(\.bookingNumber)))
        let points = prices.map { Loyalty.points(forTotal: $0.totalPrice) }
        return """
            WITH locked AS (
                SELECT number, request_id, coalesce(customer, email) AS customer FROM bookings
                WHERE number = ANY(\(numbers)::bigint[]) AND status = 'pending' ORDER BY number FOR UPDATE
            ), open AS (
                SELECT * FROM locked JOIN
                    unnest(\(numbers)::bigint[], \(prices.map(\.requestID))::text[],
                        \(prices.map(\.discount))::bigint[], \(prices.map(\.totalPrice))::bigint[], \(points)::bigint[])
                    AS p(number, request_id, discount, total_price, points) USING (number, request_id)
            ), earned AS (
                SELECT customer, min(number) AS first, count(*) AS bookings, sum(points) AS points,
                    array_agg(number) AS numbers
                FROM open GROUP BY customer
            ), served AS (
                INSERT INTO customers AS c (email, points, bookings, latest)
                SELECT customer, points + \(bonus), bookings, numbers FROM earned ORDER BY customer
                ON CONFLICT (email) DO UPDATE SET
                    points = c.points + excluded.points - \(bonus),
                    bookings = c.bookings + excluded.bookings, \(keepLatestBookings)
                RETURNING email, xmax = 0 AS is_new
            ), outbox AS (
                INSERT INTO announcements (first_number, numbers)
                SELECT min(number), array_agg(number) FROM open HAVING count(*) > 0 ON CONFLICT DO NOTHING
            ), priced AS MATERIALIZED (
                SELECT number, discount, total_price, points, number IN (SELECT first FROM earned)
                    AND customer IN (SELECT email FROM served WHERE is_new) AS is_first
                FROM open
            )
            UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = p.discount,
                total_price = p.total_price, first_booking = p.is_first, \(keepDeparture),
                loyalty_points = p.points + CASE WHEN p.is_first THEN \(bonus) ELSE 0 END, settled_epoch = \(epoch)
            FROM priced p WHERE b.number = p.number
            RETURNING \(StoredBooking.columns)
            """
    }

    /// Confirms one booking, or none for nil. Without the joins it takes a third less time.
    static func confirmOne(_ price: BookingPriced?) -> PostgresStatement {
        let number = PostgresBinding(.int(price?.bookingNumber))
        let points = PostgresBinding(.int(price.map { Loyalty.points(forTotal: $0.totalPrice) }))
        return """
            WITH open AS (
                SELECT number, coalesce(customer, email) AS customer FROM bookings
                WHERE number = \(number)::bigint AND request_id = \(price?.requestID)::text AND status = 'pending'
                FOR UPDATE
            ), served AS (
                INSERT INTO customers AS c (email, points, bookings, latest)
                SELECT customer, \(points)::bigint + \(bonus), 1, ARRAY[number] FROM open
                ON CONFLICT (email) DO UPDATE SET
                    points = c.points + excluded.points - \(bonus), bookings = c.bookings + 1, \(keepLatestBookings)
                RETURNING xmax = 0 AS is_new
            ), outbox AS (
                INSERT INTO announcements (first_number, numbers)
                SELECT number, ARRAY[number] FROM open ON CONFLICT DO NOTHING
            )
            UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = \(price?.discount)::bigint,
                total_price = \(price?.totalPrice)::bigint, first_booking = s.is_new, \(keepDeparture),
                loyalty_points = \(points)::bigint + CASE WHEN s.is_new THEN \(bonus) ELSE 0 END,
                settled_epoch = \(epoch)
            FROM served s WHERE b.number = \(number)::bigint
            RETURNING \(StoredBooking.columns)
            """
    }

    /// For an upsert of `customers AS c`: keeps the numbers of the latest 20 bookings, which `query.alike` searches.
    static let keepLatestBookings: PostgresStatement = """
        latest = (c.latest || excluded.latest)[greatest(1, cardinality(c.latest) + cardinality(excluded.latest) - 19):]
        """

    /// Whoever changes a departure locks the flight's bookings first. So either the function sees the new departure, or
    /// that transaction sees the booking confirmed and publishes `booking.changed`.
    private static let keepDeparture: PostgresStatement =
        "confirmed_departure = departure_of(b.flight_id), confirmed_schedule = schedule_of(b.flight_id)"

    private static let bonus: PostgresStatement = "\(constant: Loyalty.firstBookingBonus)"
}
