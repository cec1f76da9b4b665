/// The timeout for a publisher confirm, after which the message is republished on a new connection.
///
/// Some confirms never arrive. If a channel was opened while a queue had no leader, the channel's messages to that
/// queue are refused or hang until the lost node returns (measured with RabbitMQ 3.10.8). The timeout doubles with each
/// attempt, so that a slow broker is not flooded with duplicates.
package struct ConfirmTimeout: Sendable {
    private static let minTimeout = Duration.seconds(6)
    private static let maxTimeout = Duration.seconds(96)

    private var timeout = minTimeout
    private var start = ContinuousClock.now

    /// Starts with the minimum timeout of 6 s.
    package init() {}

    /// Resets the timeout to its minimum. Call it when a confirm arrives.
    package mutating func reset() { timeout = Self.minTimeout }

    /// Restarts the timer. Call it at the end of a broker alarm, during which no confirm could arrive.
    package mutating func restart() { start = .now }

    /// Checks whether the oldest unconfirmed message has waited too long.
    /// - Parameter published: when that message was published.
    /// - Throws: ``AMQPError`` with the code `timedOut` if the confirm is overdue.
    package mutating func check(_ published: ContinuousClock.Instant) throws(AMQPError) {
        guard ContinuousClock.now - max(published, start) > timeout else { return }
        let waited = timeout.components.seconds
        timeout = min(timeout * 2, Self.maxTimeout)
        throw AMQPError(.timedOut, "publishing: no confirm within \(waited) s")
    }
}
