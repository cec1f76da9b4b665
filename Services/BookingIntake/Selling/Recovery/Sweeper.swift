import CarameloContract
import CarameloRuntime
import Logging
import Metrics

/// Recovers the bookings whose messages were lost, for example because a queue was deleted.
///
/// A booking is stuck if it stays pending although the queues of its next steps are empty. The sweeper publishes its
/// `booking.accepted` again; a duplicate is harmless. Each run also runs the ``OutboxRelay``.
actor Sweeper {
    let outbox: Outbox
    /// The time after which a pending booking counts as stuck. It is also the interval between runs.
    let timeout: Duration

    /// The maximum number of times that a booking is published again. Afterwards it is only counted in the metric.
    private static let maxAttempts = 5

    /// For each stuck booking number, the attempts so far and the time of the next attempt.
    private var attempts: [Int: (count: Int, next: ContinuousClock.Instant)] = [:]
    /// No booking with a lower number is pending.
    private var lowest = 0

    init(outbox: Outbox, timeout: Duration) {
        self.outbox = outbox
        self.timeout = timeout
    }

    func runOnce(_ broker: any BackgroundBroker) async throws {
        let relay = OutboxRelay(outbox: outbox, minAge: timeout)
        try await runIndependently({ try await relay.runOnce(broker) }, { try await self.republish(broker) })
    }

    private func republish(_ broker: any BackgroundBroker) async throws {
        // Bookings that wait behind a backlog are not stuck.
        guard await broker.isIdle(QueueName.pricingAccepted), await broker.isIdle(QueueName.intakePriced) else {
            return
        }
        let pending = PendingBookings(database: outbox.database)
        lowest = try await pending.lowest(from: lowest)
        let gauge = Gauge(label: "caramelo.stuck_bookings")
        var numbers: Set<Int> = []
        var page = try await pending.stuck(from: lowest, olderThan: timeout)
        while let last = page.last {
            numbers.formUnion(page.map(\.number))
            gauge.record(numbers.count)
            let due = page.filter { booking in
                guard let earlier = attempts[booking.number] else { return true }
                return earlier.count < Self.maxAttempts && earlier.next < .now
            }
            if !due.isEmpty {
                let ids = due.prefix(10).map(\.requestID).joined(separator: " ")
                outbox.database.logger.warning(
                    "stuck bookings are sent on their way again",
                    metadata: ["count": "\(due.count)", "request_ids": "\(ids)"])
                try await broker.publish(due.map { .event($0.accepted, causedBy: nil) })
            }
            for booking in due {
                let count = (attempts[booking.number]?.count ?? 0) + 1
                attempts[booking.number] = (count, .now + timeout * (1 << count))
            }
            page = try await pending.stuck(from: last.number + 1, olderThan: timeout)
        }
        if numbers.isEmpty { gauge.record(0) }
        attempts = attempts.filter { numbers.contains($0.key) }
    }
}
