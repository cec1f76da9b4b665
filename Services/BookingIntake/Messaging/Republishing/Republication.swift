import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `--publish-since`: publishes outcomes, changes and cancellations again, after the broker has lost them.
struct Republication: Sendable {
    struct Totals: Equatable {
        var published = 0
        /// Events whose bytes can't be made again. An erasure has removed their values, or 0.3 did not store them.
        var skipped = 0
    }

    let store: BookingStore
    let since: Timestamp

    /// The most booking numbers that one statement scans. The times have no index.
    private static let scanSize = 50_000
    private static let pageSize = 256

    func run(_ broker: any BackgroundBroker) async throws -> Totals {
        var totals = Totals()
        let last = try await store.lastBooking()
        var next = 0
        while let first = try await store.firstBooking(from: next), first <= last {
            let end = first + Self.scanSize
            let page = try await page(of: first..<end)
            try await broker.publish(page.flatMap { messages(of: $0.booking, $0.changes, &totals) })
            next = page.count == Self.pageSize ? page[page.count - 1].booking.number + 1 : end
        }
        return totals
    }

    /// The first bookings of a range that have had an event since, each with its changes of that time.
    private func page(of numbers: Range<Int>) async throws -> [(booking: StoredBooking, changes: [StoredChange])] {
        let first = PostgresBinding(.int(numbers.lowerBound))
        let end = PostgresBinding(.int(numbers.upperBound))
        return try await store.inTransaction { connection throws(PostgresError) in
            try connection.execute(script: "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
            let bookings = try connection.bookings(
                where: """
                    number >= \(first) AND number < \(end) AND NOT is_record
                        AND (greatest(settled_at, cancelled_at) >= \(time: since) OR number IN (
                            SELECT booking_number FROM booking_changes
                            WHERE booking_number >= \(first) AND booking_number < \(end)
                                AND changed_at >= \(time: since)))
                    ORDER BY number LIMIT \(constant: Self.pageSize)
                    """)
            let changes = try connection.changes(of: bookings.map(\.number), since: since)
            return bookings.map { (booking: $0, changes: changes[$0.number] ?? []) }
        }
    }

    /// In the order in which they happened.
    private func messages(
        of booking: StoredBooking, _ changes: [StoredChange], _ totals: inout Totals
    ) -> [OutgoingMessage] {
        let due = booking.outcomes.filter { $0.occurredAt >= since }
        let outcomes = due.filter(booking.canReproduce)
        let events = booking.events(ofLatest: changes)
        totals.published += outcomes.count + events.count
        totals.skipped += due.count - outcomes.count + changes.count - events.count
        var messages: [OutgoingMessage] = []
        if let decision = outcomes.first(where: { $0.status != .cancelled }) {
            messages += booking.events(of: decision, causedBy: nil) + booking.accompanyingEvents(causedBy: nil)
        }
        messages += store.messages(for: events, causedBy: nil)
        if let cancellation = outcomes.first(where: { $0.status == .cancelled }) {
            messages += booking.events(of: cancellation, causedBy: nil)
        }
        return messages
    }
}

extension StoredBooking {
    /// Whether no erasure has touched this one of its outcomes.
    fileprivate func canReproduce(of outcome: BookingOutcome) -> Bool {
        let hasLostFirstAddress = decision?.details != nil && decision?.details?.email == nil
        return !booking.isErased && !(outcome.status == .confirmed && hasLostFirstAddress)
    }
}
