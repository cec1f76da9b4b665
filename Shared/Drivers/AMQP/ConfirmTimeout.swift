/// The timeout for a publisher confirm, after which the message is republished on a new connection.
///
/// Some confirms never arrive. If a channel was opened while a queue had no leader, the channel's messages to that
/// queue are refused or hang until the lost node returns (measured with RabbitMQ 3.10.8).
///
/// Republishing to a slow broker would only add to its load. A message's time therefore begins when all earlier
/// messages are confirmed, and the timeout doubles with each attempt that gets no confirm.
package struct ConfirmTimeout: Sendable {
    private static let minTimeout = Duration.seconds(6)
    private static let maxTimeout = Duration.seconds(96)

    private var timeout = minTimeout
    private var start = ContinuousClock.now

    /// Starts with the minimum timeout of 6 s.
    package init() {}

    /// Resets the timeout to its minimum. Call it when a confirm arrives.
    package mutating func reset() { timeout = Self.minTimeout }

    /// Restarts the timer. Call it when a message becomes the oldest unconfirmed message, and at the end of a broker
    /// alarm, during which no confirm could arrive.
    package mutating func restart() { start = .now }

    /// Checks whether the oldest unconfirmed message has waited too long.
    /// - Throws: ``AMQPError`` with the code `timedOut` if the confirm is overdue.
    package mutating func check() throws(AMQPError) {
        guard ContinuousClock.now - start > timeout else { return }
        let waited = timeout.components.seconds
        timeout = min(timeout * 2, Self.maxTimeout)
        throw AMQPError(.timedOut, "publishing: no confirm within \(waited) s")
    }
}
