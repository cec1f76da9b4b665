import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Implements `--publish-since`, which publishes outcomes, changes and cancellations again, after the broker has lost
/// them.
struct Republication: Sendable {
    struct Totals: Equatable {
        var published = 0
        /// The events that cannot be reproduced byte for byte, because an erasure has removed their values or release
        /// 0.3 did not store them.
        var skipped = 0
    }

    let outbox: Outbox
    let since: Timestamp

    /// The maximum range of booking numbers that one statement scans. A scan is needed because the times are not
    /// indexed.
    private static let scanSize = 50_000
    private static let pageSize = 256

    private var database: Database { outbox.database }

    func run(_ broker: any BackgroundBroker) async throws -> Totals {
        var totals = Totals()
        let last = try await BookingNumbers.last(in: database)
        var next = 0
        while let first = try await BookingNumbers.first(from: next, in: database), first <= last {
            let end = first + Self.scanSize
            let page = try await page(of: first..<end)
            try await broker.publish(page.flatMap { messages(of: $0.booking, $0.changes, &totals) })
            next = page.count == Self.pageSize ? page[page.count - 1].booking.number + 1 : end
        }
        return totals
    }

    /// The first page of the bookings in a range that have had an event since ``since``, each with its changes from
    /// that period.
    private func page(of numbers: Range<Int>) async throws -> [(booking: StoredBooking, changes: [StoredChange])] {
        let first = PostgresBinding(.int(numbers.lowerBound))
        let end = PostgresBinding(.int(numbers.upperBound))
        return try await database.inTransaction { connection throws(PostgresError) in
            try connection.execute(script: "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
            let bookings = try BookingRows.select(
                where: """
                    number >= \(first) AND number < \(end) AND NOT is_record
                        AND (greatest(settled_at, cancelled_at) >= \(time: since) OR number IN (
                            SELECT booking_number FROM booking_changes
                            WHERE booking_number >= \(first) AND booking_number < \(end)
                                AND changed_at >= \(time: since)))
                    ORDER BY number LIMIT \(constant: Self.pageSize)
                    """, on: connection)
            let recent = StoredChange.select(
                of: bookings.map(\.number), where: "change > 0 AND changed_at >= \(time: since)")
            let changes = try StoredChange.byBooking(try connection.run(recent))
            return bookings.map { (booking: $0, changes: changes[$0.number] ?? []) }
        }
    }

    /// The booking's messages in chronological order. Also adds their counts to `totals`.
    private func messages(of booking: StoredBooking, _ changes: [StoredChange], _ totals: inout Totals)
        -> [OutgoingMessage]
    {
        let due = booking.outcomes.filter { $0.occurredAt >= since }
        let outcomes = due.filter(booking.canReproduce)
        let events = booking.events(ofLatest: changes)
        totals.published += outcomes.count + events.count
        totals.skipped += due.count - outcomes.count + changes.count - events.count
        var messages: [OutgoingMessage] = []
        if let decision = outcomes.first(where: { $0.status != .cancelled }) {
            messages += booking.events(of: decision, causedBy: nil) + booking.accompanyingEvents(causedBy: nil)
        }
        messages += outbox.messages(for: events, causedBy: nil)
        if let cancellation = outcomes.first(where: { $0.status == .cancelled }) {
            messages += booking.events(of: cancellation, causedBy: nil)
        }
        return messages
    }
}

extension StoredBooking {
    /// Whether the outcome can be reproduced byte for byte, which is impossible if an erasure has removed any of its
    /// values.
    fileprivate func canReproduce(of outcome: BookingOutcome) -> Bool {
        let hasLostFirstAddress = decision?.details != nil && decision?.details?.email == nil
        return !booking.isErased && !(outcome.status == .confirmed && hasLostFirstAddress)
    }

    /// Reconstructs the events of the booking's latest changes. It starts from the current values and undoes one change
    /// at a time, until it reaches a change whose previous values are unknown.
    /// - Parameter changes: ordered from oldest to newest, like the returned events.
    fileprivate func events(ofLatest changes: [StoredChange]) -> [BookingChanged] {
        var departure = booking.status == .cancelled ? cancellation?.departure : booking.departsAt
        guard !booking.isErased, booking.flightID == nil || departure != nil else { return [] }
        var outcome = current
        var events: [BookingChanged] = []
        for change in changes.reversed() {
            guard let before = change.before, let reason = change.reason else { break }
            outcome.origin = change.origin
            outcome.arrivesAt = change.arrivesAt
            let event = BookingChanged(
                outcome, at: change.changedAt, departsAt: departure, change: change.change, reason: reason,
                before: before, addsArrival: change.addsArrival)
            events.append(event.inEpoch(change.epoch))
            for field in before.fields where field.isPublished {
                outcome[keyPath: field.inOutcome] = before[field] == "" ? nil : before[field]
            }
            departure = before.flightID == "" ? nil : (before.departsAt ?? departure)
        }
        return events.reversed()
    }
}
