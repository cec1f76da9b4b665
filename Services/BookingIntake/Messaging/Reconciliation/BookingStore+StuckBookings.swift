import CarameloContract
import CarameloPostgres

/// Finds pending bookings. An index on the status would slow down every booking, so these queries scan ranges of
/// numbers.
extension BookingStore {
    /// The maximum range of booking numbers that one statement scans.
    private static let scanSize = 100_000

    /// A lower bound for the numbers of all pending bookings: the number of the oldest pending booking, if the scan
    /// finds it. The scan stops 10,000 numbers before the last booking, where transactions may still be inserting rows.
    ///
    /// The result is stored, so that the scan does not begin at the first booking after a restart.
    func lowestPending(from number: Int) async throws -> Int {
        let last = try await lastBooking()
        let stored = try await run("SELECT pending FROM checkpoints")[0].int("pending")
        let start = max(number, stored)
        var lowest = start
        while lowest < last - 10_000 {
            let end = min(lowest + Self.scanSize, last - 10_000)
            let rows = try await run(
                """
                SELECT min(number) AS number FROM bookings
                WHERE number >= \(lowest) AND number < \(end) AND status = 'pending'
                """)
            let found = try rows[0].optionalInt("number")
            if let found {
                lowest = found
                break
            }
            lowest = min(try await firstBooking(from: end) ?? end, last - 10_000)
        }
        if lowest > start { try await run("UPDATE checkpoints SET pending = \(lowest)") }
        return lowest
    }

    /// The oldest pending booking, and the number of pending bookings if a single statement can count them.
    /// - Returns: `nil` if `timeLimit` passes before the scan finds a pending booking or reaches the last booking.
    func pendingBookings(within timeLimit: Duration) async throws -> ServiceHealth.Waiting? {
        let deadline = ContinuousClock.now + timeLimit
        let last = try await lastBooking()
        var start = try await run("SELECT pending FROM checkpoints")[0].int("pending")
        repeat {
            let end = start + Self.scanSize
            let rows = try await run(
                """
                SELECT request_id, (date_part('epoch', accepted_at) * 1000)::bigint AS accepted_ms, p.count
                FROM (
                    SELECT min(number) AS oldest, count(*) FROM bookings
                    WHERE number >= \(start) AND number < \(end) AND status = 'pending') p
                JOIN bookings ON number = p.oldest
                """)
            if let row = rows.first {
                return ServiceHealth.Waiting(
                    count: end > last ? try row.int("count") : nil, since: try row.time("accepted_ms"),
                    oldest: try row.string("request_id"))
            }
            if end > last { return ServiceHealth.Waiting(count: 0, since: nil) }
            start = try await firstBooking(from: end) ?? end
        } while ContinuousClock.now < deadline
        return nil
    }

    /// Up to 500 bookings that have been pending for longer than `age`, oldest first.
    func stuck(from number: Int, olderThan age: Duration) async throws -> [StoredBooking] {
        var next = number
        while let start = try await firstBooking(from: next) {
            next = start + Self.scanSize
            let first = PostgresBinding(.int(start))
            let found = try await bookings(
                where: """
                    number >= \(first) AND number < \(first) + \(constant: Self.scanSize) AND status = 'pending'
                        AND accepted_at < \(ago: age)
                    ORDER BY number LIMIT 500
                    """)
            if !found.isEmpty { return found }
        }
        return []
    }
}
