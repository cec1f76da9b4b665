import CarameloCRabbitMQ

extension AMQPConnection {
    /// The broker's major version; 0 if it is unknown.
    package var majorVersion: Int {
        guard let properties = unsafe amqp_get_server_properties(state) else { return 0 }
        let version = unsafe AMQPTable(properties.pointee)["version"]?.text ?? ""
        return Int(version.prefix { $0 != "." }) ?? 0
    }

    /// Whether `changePrefetch` is safe to call. It crashes the channel in some versions before RabbitMQ 4.
    package var canChangePrefetch: Bool { majorVersion >= 4 }

    /// Changes the prefetch of a quorum queue's consumer. Its unacknowledged messages count towards the new limit.
    ///
    /// A consumer's prefetch is fixed when the consumer starts, so this method cancels and restarts the consumer.
    /// Because the tag stays the same, the queue treats both as one consumer, and still requeues all its messages in
    /// their original order. With two separate consumers, that order would be lost.
    package mutating func changePrefetch(
        of tag: String, on queue: String, to prefetch: UInt16, channel: UInt16
    ) throws(AMQPError) {
        let action = "changing the prefetch of '\(queue)'"
        try cancel(tag, channel: channel)
        unsafe amqp_basic_qos(state, channel, 0, prefetch, 0)
        if let error = unsafe AMQPError(amqp_get_rpc_reply(state), while: action) { throw error }
        arena.recycle()
        unsafe amqp_basic_consume(state, channel, arena.bytes(queue), arena.bytes(tag), 0, 0, 0, amqp_empty_table)
        if let error = unsafe AMQPError(amqp_get_rpc_reply(state), while: action) { throw error }
    }
}
