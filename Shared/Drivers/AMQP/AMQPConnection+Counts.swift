import CarameloCRabbitMQ

/// A queue's numbers of ready messages and of consumers. Consumers on unreachable nodes are included.
///
/// If the broker cannot reach a quorum queue's leader, it reports two zeros instead of an error. It does so at once if
/// the leader is gone, and after 250 ms if the leader does not respond. Two zeros therefore do not prove that the queue
/// is empty.
package typealias QueueCounts = (messages: Int, consumers: Int)

extension AMQPConnection {
    /// A reply of two zeros that takes longer than this almost certainly results from the broker's 250 ms timeout.
    private static let leaderReplyLimit = Duration.milliseconds(200)

    /// Returns a queue's counts; `nil` if the queue's leader appears to be unresponsive. If both counts are zero, the
    /// queue may be empty or may have no leader.
    package mutating func counts(of queue: String, channel: UInt16) throws(AMQPError) -> QueueCounts? {
        let start = ContinuousClock.now
        let reply = try declareQueue(queue, isPassive: true, channel: channel)
        let counts = (reply.messages, reply.consumers)
        return Self.isFromLeader(counts) || .now - start <= Self.leaderReplyLimit ? counts : nil
    }

    /// Whether the counts certainly come from the queue's leader, which is true of any result except two zeros.
    package static func isFromLeader(_ counts: QueueCounts) -> Bool {
        counts.messages > 0 || counts.consumers > 0
    }

    /// Verifies that a queue has no ready message by trying to fetch a message, because only a leader replies to
    /// `basic.get`.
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
