import CarameloContract
import CarameloPostgres

/// The statements for the table `customers`, which counts the points and the bookings of each address.
enum CustomerRows {
    /// For an upsert of `customers AS c`: keeps the numbers of the latest 20 bookings, which an erasure needs.
    static let keepLatestBookings: PostgresStatement = """
        latest = (c.latest || excluded.latest)[greatest(1, cardinality(c.latest) + cardinality(excluded.latest) - 19):]
        """

    /// Adds the points and bookings in the table `earned`, which has the columns `customer`, `points`, `bookings` and
    /// `numbers`, and gives each new customer the bonus. The result's column `is_new` identifies new customers: `xmax`
    /// is 0 only for an inserted row.
    static func award(_ earned: PostgresStatement) -> PostgresStatement {
        """
        INSERT INTO customers AS c (email, points, bookings, latest)
        SELECT customer, points + \(bonus), bookings, numbers FROM \(earned) ORDER BY customer
        ON CONFLICT (email) DO UPDATE SET points = c.points + excluded.points - \(bonus),
            bookings = c.bookings + excluded.bookings, \(keepLatestBookings)
        RETURNING email, xmax = 0 AS is_new
        """
    }

    /// The assignments that record in a booking what ``award(_:)`` has given for it.
    static func awarded(_ points: PostgresStatement, isFirst: PostgresStatement) -> PostgresStatement {
        "first_booking = \(isFirst), loyalty_points = \(points) + CASE WHEN \(isFirst) THEN \(bonus) ELSE 0 END"
    }

    private static let bonus: PostgresStatement = "\(constant: Loyalty.firstBookingBonus)"

    /// Registers the customers of replacement bookings in advance, so that the confirmation awards no bonus for a new
    /// customer.
    static func register(of bookings: [StoredBooking], on connection: isolated PostgresConnection) {
        connection.enqueue(
            """
            INSERT INTO customers (email, points, bookings, latest)
            SELECT email, 0, 0, '{}' FROM unnest(\(bookings.compactMap(\.customer))::text[]) AS email ORDER BY email
            ON CONFLICT DO NOTHING
            """)
    }

    /// Deducts the points that the bookings have earned. A customer keeps the bonus for the first booking.
    static func takePointsBack(of bookings: [StoredBooking], on connection: isolated PostgresConnection) {
        var customers: [StoredKey: (points: Int, bookings: Int)] = [:]
        for booking in bookings {
            guard let customer = booking.customer.map(StoredKey.init) else { continue }
            // The stored points are deducted, because the points per amount may have been reconfigured since. A record
            // has earned no points.
            let bonus = booking.decision?.isFirstBooking == true ? Loyalty.firstBookingBonus : 0
            let points = booking.isRecord ? 0 : (booking.decision?.loyaltyPoints ?? bonus) - bonus
            customers[customer, default: (0, 0)].points += points
            customers[customer, default: (0, 0)].bookings += 1
        }
        if customers.isEmpty { return }
        let emails = PostgresBinding(.texts(customers.map(\.key.text)))
        connection.enqueue(
            """
            WITH locked AS (
                SELECT c.email, t.points, t.bookings FROM customers c
                JOIN unnest(\(emails)::text[], \(customers.map(\.value.points))::bigint[],
                    \(customers.map(\.value.bookings))::bigint[]) AS t(email, points, bookings) USING (email)
                WHERE c.email = ANY(\(emails)::text[]) ORDER BY c.email FOR UPDATE OF c)
            UPDATE customers c SET points = c.points - l.points, bookings = c.bookings - l.bookings
            FROM locked l WHERE c.email = l.email
            """)
    }
}
