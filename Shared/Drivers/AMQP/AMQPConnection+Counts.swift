import CarameloCRabbitMQ

/// A queue's numbers of ready messages and of consumers. The consumers include those of lost nodes.
///
/// If the broker can't reach a quorum queue's leader, it reports no messages and no consumers instead of an error: at
/// once if the leader is gone, and after 250 ms if it is silent. Two zeros therefore prove nothing.
package typealias QueueCounts = (messages: Int, consumers: Int)

extension AMQPConnection {
    /// Zeros that take longer than this are almost certainly the broker's timeout.
    private static let leaderReplyLimit = Duration.milliseconds(200)

    /// Returns a queue's numbers of ready messages and of consumers; `nil` if its leader seems not to reply. If both
    /// numbers are zero, the queue may also have no leader.
    package mutating func look(at queue: String, channel: UInt16) throws(AMQPError) -> QueueCounts? {
        let start = ContinuousClock.now
        let reply = try declareQueue(queue, isPassive: true, channel: channel)
        let counts = (reply.messages, reply.consumers)
        return Self.isFromLeader(counts) || .now - start <= Self.leaderReplyLimit ? counts : nil
    }

    /// Whether the counts of a queue certainly come from the queue itself.
    package static func isFromLeader(_ counts: QueueCounts) -> Bool {
        counts.messages > 0 || counts.consumers > 0
    }

    /// Proves that a queue has no ready message, by trying to fetch one. Only a leader answers that request.
    /// - Throws: if the queue has a message or no leader. Close the connection then, which requeues the message.
    package mutating func expectEmpty(_ queue: String, channel: UInt16) throws(AMQPError) {
        arena.recycle()
        let reply = unsafe amqp_basic_get(state, channel, arena.bytes(queue), 0)
        if let error = unsafe AMQPError(reply, while: "checking that '\(queue)' is empty") { throw error }
        guard unsafe reply.reply.id == AMQP_BASIC_GET_EMPTY_METHOD else {
            throw AMQPError(.connectionLost, "the queue '\(queue)' is not empty")
        }
    }
}
