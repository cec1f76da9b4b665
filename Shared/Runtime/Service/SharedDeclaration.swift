import CarameloAMQP
import CarameloLocking
import Glibc

/// Lets one of the connections that open together declare the topology for all. Connections open together at the start
/// and after an outage, when the broker is busiest.
final class SharedDeclaration: Sendable {
    /// When the broker last replied to the running declaration, and when a declaration last finished.
    private let times = Locked<(lastReply: ContinuousClock.Instant?, ended: ContinuousClock.Instant?)>((nil, nil))

    /// How long a declaration also counts for connections that open after it.
    private static let validity = Duration.seconds(1)
    /// After this time without a reply, the next connection takes over. It may be connected to another node.
    private static let replyTimeout = Duration.seconds(2)
    /// The maximum wait. A waiting connection sends no heartbeats, and the broker closes it after two missed ones.
    private static let maxWait = Duration.seconds(AMQPConnection.Limits.heartbeatSeconds)

    private let now: @Sendable () -> ContinuousClock.Instant

    init(now: @escaping @Sendable () -> ContinuousClock.Instant = { .now }) { self.now = now }

    /// Runs `declare`, or waits while another thread does.
    /// - Parameter pause: blocks the thread between two checks.
    func once(_ declare: () throws(AMQPError) -> Void, pause: () -> Void = { usleep(5_000) }) throws(AMQPError) {
        let end = now() + Self.maxWait
        while true {
            let isDone = times.withLock { times -> Bool? in
                let now = now()
                if let ended = times.ended, now - ended < Self.validity { return true }
                if let lastReply = times.lastReply, now - lastReply < Self.replyTimeout, now < end { return nil }
                times.lastReply = now
                return false
            }
            if isDone == true { return }
            if isDone == false { break }
            pause()
        }
        defer { times.withLock { $0.lastReply = nil } }
        try declare()
        times.withLock { $0.ended = now() }
    }

    /// Tells the waiting connections that the broker is replying, however slowly.
    func recordReply() { times.withLock { if $0.lastReply != nil { $0.lastReply = now() } } }
}
