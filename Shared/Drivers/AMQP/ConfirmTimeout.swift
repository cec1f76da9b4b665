/// The timeout for a publisher confirm, after which the message is republished on a new connection.
///
/// Some confirms never come. If a channel was opened while a cluster's queue had no leader, its messages are refused or
/// hang until the lost node is back (measured with RabbitMQ 3.10.8). The timeout doubles with each attempt, so that a
/// slow broker is not flooded with duplicates.
package struct ConfirmTimeout: Sendable {
    private static let minTimeout = Duration.seconds(6)
    private static let maxTimeout = Duration.seconds(96)

    private var timeout = minTimeout
    private var start = ContinuousClock.now

    /// Begins with the shortest time, 6 s.
    package init() {}

    /// Called when a confirm arrives.
    package mutating func reset() { timeout = Self.minTimeout }

    /// Restarts the timeout at the end of an alarm, during which no confirm could come.
    package mutating func restart() { start = .now }

    /// Checks whether the oldest unconfirmed message has waited too long.
    /// - Parameter published: when it was published.
    /// - Throws: ``AMQPError`` with the code `timedOut` if it has.
    package mutating func check(_ published: ContinuousClock.Instant) throws(AMQPError) {
        guard ContinuousClock.now - max(published, start) > timeout else { return }
        let waited = timeout.components.seconds
        timeout = min(timeout * 2, Self.maxTimeout)
        throw AMQPError(.timedOut, "publishing: no confirm within \(waited) s")
    }
}
