import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Handles `query.bookings`.
struct BookingListing: Sendable {
    let database: Database
    /// Defines the time zone of the dates in queries.
    let clock: LocalClock

    /// The maximum number of bookings that are scanned for one page, because only a few of very many bookings may match
    /// the filter. Flight searches wait behind such a page.
    private static let maxScan = 10_000
    /// A margin in seconds for the search by date. Booking numbers increase with time, except among concurrent
    /// transactions, and no transaction takes this long.
    private static let maxSkew = 600

    func handle(_ query: Received<BookingsQuery>) async throws -> Disposition {
        var filter = query.message
        if let publisher = query.publisher { filter.publisher = publisher }
        return query.reply(try await page(filter))
    }

    /// A page of bookings, by number.
    private func page(_ query: BookingsQuery) async throws -> BookingList {
        let days = query.days.map { clock.time(of: $0) }
        var after = query.after.flatMap { Int($0) } ?? 0
        var last = try await BookingNumbers.last(in: database)
        if let days {
            if after <= 0 { after = try await number(at: days.lowerBound.advanced(bySeconds: -Self.maxSkew)) - 1 }
            last = min(last, try await number(at: days.upperBound.advanced(bySeconds: Self.maxSkew)))
        }
        let end = try await endOfScan(after: after, last: last)
        let publisher = PostgresBinding(.text(query.publisher))
        let status = PostgresBinding(.text(query.status?.rawValue))
        let start = PostgresBinding(.time(days?.lowerBound))
        let rows = try await database.run(
            """
            SELECT number, request_id, status, total_price, \(StoredBooking.latestChange) AS latest_change,
                (extract(epoch FROM coalesce(cancelled_at, settled_at, accepted_at)) * 1000)::bigint AS occurred_ms
            FROM bookings b WHERE number > \(after) AND number <= \(end)
                AND (\(publisher)::text IS NULL OR publisher = \(publisher))
                AND (\(status)::text IS NULL OR status = \(status))
                AND (\(start)::bigint IS NULL OR accepted_at >= to_timestamp(\(start)::bigint / 1000.0)
                    AND accepted_at < \(time: days?.upperBound))
            ORDER BY number LIMIT \(constant: Listing.maxPageSize)
            """)
        let lines = try rows.map { row in
            var line = BookingLine(
                requestID: try row.string("request_id"),
                status: Booking.Status(rawValue: try row.string("status"))?.line ?? .pending,
                totalPrice: try row.optionalInt("total_price"), occurredAt: try row.time("occurred_ms"))
            line.change = try row.optionalInt("latest_change")
            return line
        }
        let reached = lines.count == Listing.maxPageSize ? try rows[lines.count - 1].int("number") : end
        return BookingList(bookings: lines, next: reached < last ? "\(reached)" : nil)
    }

    /// The last number that a page covers. Bookings are counted, so that a gap in the numbers does not end the page.
    private func endOfScan(after: Int, last: Int) async throws -> Int {
        let rows = try await database.run(
            """
            SELECT number FROM bookings WHERE number > \(after) AND number <= \(last)
            ORDER BY number OFFSET \(constant: Self.maxScan - 1) LIMIT 1
            """)
        return try rows.first?.int("number") ?? last
    }

    /// Binary search for the first booking stored at `time` or later. If there is no such booking, returns the number
    /// after the last booking.
    private func number(at time: Timestamp) async throws -> Int {
        var low = 0
        var high = try await BookingNumbers.last(in: database) + 1
        while low < high {
            let middle = low + (high - low) / 2
            let rows = try await database.run(
                """
                SELECT number, (extract(epoch FROM accepted_at) * 1000)::bigint AS accepted_ms FROM bookings
                WHERE number >= \(middle) ORDER BY number LIMIT 1
                """)
            if let row = rows.first, try row.time("accepted_ms") < time {
                low = try row.int("number") + 1
            } else {
                high = middle
            }
        }
        return low
    }
}
