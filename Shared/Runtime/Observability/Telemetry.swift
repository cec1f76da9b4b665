import Metrics

/// The runtime's metrics. Names follow OpenTelemetry's conventions for messaging where these exist.
package struct Telemetry: Sendable {
    private let sentMessages = Counter(label: "messaging.client.sent.messages")
    private let publishing = Timer(
        label: "messaging.client.operation.duration", dimensions: [("messaging.operation.name", "publish")])

    init() {}

    /// Counts confirmed messages, and records how long that took.
    func published(_ count: Int, within time: Duration) {
        sentMessages.increment(by: count)
        publishing.recordNanoseconds(time.nanoseconds)
    }

    /// Counts a failed attempt. Attempts beyond the usual retry schedule have a separate metric, because such messages
    /// fail every ten minutes for days, and would hide other problems.
    func retried(_ queue: String, attempt: Int, of scheduleLength: Int) {
        if attempt > scheduleLength {
            Counter(label: "caramelo.put_off.messages", dimensions: [("queue", queue)]).increment()
            return
        }
        Counter(label: "caramelo.retried.messages", dimensions: [("queue", queue), ("attempt", "\(attempt)")])
            .increment()
    }

    func quarantined(_ queue: String, _ count: Int) {
        Counter(label: "caramelo.quarantined.messages", dimensions: [("queue", queue)]).increment(by: count)
    }

    func quarantineEnded() { Counter(label: "caramelo.quarantine.ended_processes").increment() }

    func deadLettered(_ queue: String, _ reason: String) {
        Counter(label: "caramelo.dead_lettered.messages", dimensions: [("queue", queue), ("reason", reason)])
            .increment()
    }

    func replyDropped(_ reason: String) {
        Counter(label: "caramelo.dropped.replies", dimensions: [("why", reason)]).increment()
    }

    func reconnected(_ connection: String) {
        Counter(label: "caramelo.reconnects", dimensions: [("connection", connection)]).increment()
    }

    func blocked(_ connection: String, _ isBlocked: Bool) {
        Gauge(label: "caramelo.broker_blocked", dimensions: [("connection", connection)]).record(isBlocked ? 1 : 0)
    }
}

extension Duration {
    var nanoseconds: Int64 {
        let (seconds, attoseconds) = components
        return seconds * 1_000_000_000 + attoseconds / 1_000_000_000
    }
}
