import CarameloCRabbitMQ
import CarameloConnections
import Glibc

/// An open connection to one RabbitMQ node.
///
/// It is not thread-safe. No call waits longer than its `rpcSeconds`, or two heartbeats if the network is silent.
@safe package struct AMQPConnection: ~Copyable {
    package enum Limits {
        /// The default timeout of a call, in seconds.
        package static let rpcSeconds = 10
        /// The heartbeat interval in seconds. The connection counts as lost after two intervals without traffic.
        package static let heartbeatSeconds: Int32 = 10
    }

    /// The frame size that the client requests, which is RabbitMQ's default. The broker may negotiate a smaller size.
    static let defaultFrameSize = 131_072

    let state: amqp_connection_state_t
    let isTLS: Bool
    var arena: Arena
    var writeBuffer = WriteBuffer()
    /// The incomplete message of each channel.
    var partial: [UInt16: PartialMessage]
    /// An estimate of the bytes of received messages that librabbitmq's buffers still hold.
    var unreleasedBytes = 0
    var textCache = TextCache()

    /// Connects and logs in.
    /// - Parameters:
    ///   - address: the node.
    ///   - name: the connection's name on the broker's management page.
    ///   - onlyReads: whether the connection never publishes. Such a connection accepts frames above the negotiated
    ///     size. The broker adds headers to a redelivered message, which can make its frame too large, and librabbitmq
    ///     would then close the connection at every redelivery.
    ///   - rpcSeconds: the timeout for connecting, for logging in, and for each synchronous method.
    /// - Throws: ``AMQPError`` if the node is unavailable, refuses the login, has no such vhost, or has an untrusted
    ///   certificate.
    package init(
        to address: AMQPAddress, name: String, onlyReads: Bool = false,
        heartbeatSeconds: Int32 = Limits.heartbeatSeconds, rpcSeconds: Int = Limits.rpcSeconds
    ) throws(AMQPError) {
        let state = try unsafe Self.logIn(
            to: address, name: name, heartbeatSeconds: heartbeatSeconds, rpcSeconds: rpcSeconds)
        unsafe self.state = unsafe state
        if onlyReads {
            unsafe amqp_tune_connection(state, amqp_get_channel_max(state), 262_144, amqp_get_heartbeat(state))
        }
        isTLS = address.isTLS
        arena = Arena()
        partial = [:]
    }

    private static func logIn(
        to address: AMQPAddress, name: String, heartbeatSeconds: Int32, rpcSeconds: Int
    ) throws(AMQPError) -> amqp_connection_state_t {
        guard let state = unsafe amqp_new_connection() else { throw AMQPError(.connectionLost, "out of memory") }
        do throws(AMQPError) {
            try unsafe open(state, to: address, rpcSeconds: rpcSeconds)
            let reply = unsafe caramelo_amqp_login(
                state, address.vhost, Int32(defaultFrameSize), heartbeatSeconds, name, address.user, address.password)
            let target = "\(address.authority), vhost '\(address.vhost)', as '\(address.user)'"
            if let error = unsafe AMQPError(reply, while: "logging in to \(target)") {
                // The broker refuses a client certificate only after the handshake.
                guard address.isTLS, error.code == .connectionLost else { throw error }
                throw AMQPError(error.code, error.description + " (\(address.files.question))")
            }
        } catch {
            unsafe amqp_destroy_connection(state)
            throw error
        }
        return unsafe state
    }

    private static func open(
        _ state: amqp_connection_state_t, to address: AMQPAddress, rpcSeconds: Int
    ) throws(AMQPError) {
        let target = address.authority
        guard let socket = unsafe address.isTLS ? amqp_ssl_socket_new(state) : amqp_tcp_socket_new(state)
        else { throw AMQPError(.connectionLost, "cannot create a socket for \(target)") }
        if address.isTLS { try unsafe configureTLS(socket, with: address.files) }
        var timeout = timeval(tv_sec: rpcSeconds, tv_usec: 0)
        unsafe amqp_set_handshake_timeout(state, &timeout)
        unsafe amqp_set_rpc_timeout(state, &timeout)
        let status = unsafe amqp_socket_open_noblock(socket, address.host, Int32(address.port), &timeout)
        guard status == 0 else {
            throw AMQPError(untrusted: status, address) ?? AMQPError(status: status, while: "connecting to \(target)")
        }
    }

    private static func configureTLS(_ socket: OpaquePointer, with files: TLSFiles) throws(AMQPError) {
        unsafe amqp_ssl_socket_set_verify_peer(socket, 1)
        unsafe amqp_ssl_socket_set_verify_hostname(socket, 1)
        guard unsafe amqp_ssl_socket_set_cacert(socket, files.trusted) == 0 else {
            throw AMQPError(.connectionLost, "TLS_CA_FILE: there are no certificates in '\(files.trusted)'")
        }
        guard let certificate = files.certificate, let key = files.key else { return }
        guard unsafe amqp_ssl_socket_set_key(socket, certificate, key) == 0 else {
            throw AMQPError(
                .connectionLost,
                "TLS_CERT_FILE, TLS_KEY_FILE: '\(certificate)' and '\(key)' are not a matching certificate and key")
        }
    }

    deinit { unsafe amqp_destroy_connection(state) }

    /// Closes the connection. The broker returns unacknowledged messages to their queues.
    package consuming func close() { logOut() }

    /// Like ``close()``, for a connection that is stored in a class and therefore cannot be consumed. The socket closes
    /// when the owning object is freed.
    package func logOut() { unsafe amqp_connection_close(state, AMQP_REPLY_SUCCESS) }

    /// The highest channel number that the broker allows (its `channel_max`).
    var maxChannels: Int {
        let negotiated = unsafe Int(amqp_get_channel_max(state))
        return negotiated == 0 ? Int(UInt16.max) : negotiated
    }

    /// The socket, for poll(2). Before polling, call ``next()`` until it returns `nil`.
    package var socket: Int32 { unsafe amqp_get_sockfd(state) }
    /// Whether ``next()`` has buffered frames, which were read while a synchronous method waited for its reply.
    package var hasUnread: Bool { unsafe amqp_frames_enqueued(state) != 0 || amqp_data_in_buffer(state) != 0 }

    /// Whether the socket's send buffer has free space. Without this check, a write could hang for ever if the broker
    /// is blocked or unreachable.
    package var isWritable: Bool {
        var descriptor = pollfd(fd: socket, events: Int16(POLLOUT), revents: 0)
        return unsafe poll(&descriptor, 1, 0) != 0
    }

    // MARK: Synchronous methods

    /// Throws the error of the last synchronous method.
    private func check(_ action: @autoclosure () -> String) throws(AMQPError) {
        if let error = unsafe AMQPError(amqp_get_rpc_reply(state), while: action()) { throw error }
    }

    package func openChannel(_ channel: UInt16) throws(AMQPError) {
        unsafe amqp_channel_open(state, channel)
        try check("opening channel \(channel)")
    }

    /// Closes a channel. The broker requeues the channel's unacknowledged messages.
    package func closeChannel(_ channel: UInt16) throws(AMQPError) {
        let reply = unsafe amqp_channel_close(state, channel, AMQP_REPLY_SUCCESS)
        if let error = unsafe AMQPError(reply, while: "closing channel \(channel)") { throw error }
    }

    /// Opens a channel again after the broker has closed it.
    package func reopenChannel(_ channel: UInt16) throws(AMQPError) {
        var confirmation = amqp_channel_close_ok_t()
        let status = unsafe amqp_send_method(state, channel, AMQP_CHANNEL_CLOSE_OK_METHOD, &confirmation)
        guard status == 0 else { throw AMQPError(status: status, while: "closing channel \(channel)") }
        try openChannel(channel)
    }

    /// Waits until the channel has processed all earlier methods, and throws their errors. It sends `basic.qos`, which
    /// does not depend on any queue.
    package func sync(channel: UInt16, while action: @autoclosure () -> String) throws(AMQPError) {
        unsafe amqp_basic_qos(state, channel, 0, 0, 0)
        try check(action())
    }

    /// Checks that the user may publish with a routing key, and fails with 403 otherwise. The test message belongs to a
    /// transaction that is rolled back, so no queue receives it. Close the channel afterwards.
    package mutating func checkPermission(
        toPublishTo exchange: String, routingKey: String, channel: UInt16
    ) throws(AMQPError) {
        unsafe amqp_tx_select(state, channel)
        try check("starting a transaction")
        try publish(AMQPMessage(), to: exchange, routingKey: routingKey, isMandatory: false, channel: channel)
        unsafe amqp_tx_rollback(state, channel)
        try check("checking the permission for '\(routingKey)'")
    }

    /// Declares a durable exchange.
    /// - Parameter isPassive: only check that the exchange exists, and fail with 404 otherwise. From RabbitMQ 4.2.7 and
    ///   4.3.1 on, the check fails with 403 unless the user has some permission on the exchange.
    package mutating func declareExchange(
        _ name: String, type: String, isPassive: Bool = false, channel: UInt16
    ) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_exchange_declare(
            state, channel, arena.bytes(name), arena.bytes(type), isPassive ? 1 : 0, 1, 0, 0, amqp_empty_table)
        try check("\(isPassive ? "looking for" : "declaring") the exchange '\(name)'")
    }

    /// Declares a queue. A queue that is not durable is exclusive to this connection, and is deleted when it closes.
    /// - Parameters:
    ///   - name: empty for a name chosen by the broker.
    ///   - isPassive: only check that the queue exists; see `declareExchange`.
    /// - Returns: the queue's name, and its numbers of ready messages and of consumers.
    @discardableResult
    package mutating func declareQueue(
        _ name: String, isDurable: Bool = true, isPassive: Bool = false, arguments: AMQPTable = [:], channel: UInt16
    ) throws(AMQPError) -> (name: String, messages: Int, consumers: Int) {
        arena.recycle()
        let reply = unsafe amqp_queue_declare(
            state, channel, arena.bytes(name), isPassive ? 1 : 0, isDurable ? 1 : 0, isDurable ? 0 : 1,
            isDurable ? 0 : 1, arena.table(arguments))
        try check("\(isPassive ? "looking for" : "declaring") the queue '\(name)'")
        guard let reply = unsafe reply else { throw AMQPError(.connectionLost, "declaring '\(name)': no answer") }
        return unsafe (
            String(reply.pointee.queue), Int(reply.pointee.message_count), Int(reply.pointee.consumer_count)
        )
    }

    /// Declares a durable queue with `nowait`. The broker then does not ask the queue for its counts, so a leader
    /// election causes no delay.
    package mutating func declareQueueWithoutCounts(
        _ name: String, isPassive: Bool, arguments: AMQPTable, channel: UInt16
    ) throws(AMQPError) {
        let action = "\(isPassive ? "looking for" : "declaring") the queue '\(name)'"
        arena.recycle()
        var method = unsafe amqp_queue_declare_t(
            ticket: 0, queue: arena.bytes(name), passive: isPassive ? 1 : 0, durable: 1, exclusive: 0, auto_delete: 0,
            nowait: 1, arguments: arena.table(arguments))
        let status = unsafe amqp_send_method(state, channel, AMQP_QUEUE_DECLARE_METHOD, &method)
        guard status == 0 else { throw AMQPError(status: status, while: action) }
        try sync(channel: channel, while: action)
    }

    /// Deletes a queue with its messages, if it exists.
    package mutating func deleteQueue(_ name: String, channel: UInt16) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_queue_delete(state, channel, arena.bytes(name), 0, 0)
        try check("deleting the queue '\(name)'")
    }

    package mutating func bind(
        queue: String, to exchange: String, routingKey: String, channel: UInt16
    ) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_queue_bind(
            state, channel, arena.bytes(queue), arena.bytes(exchange), arena.bytes(routingKey), amqp_empty_table)
        try check("binding '\(queue)' to '\(exchange)' by '\(routingKey)'")
    }

    /// Removes a binding. It is no error if the binding does not exist.
    package mutating func unbind(
        queue: String, from exchange: String, routingKey: String, channel: UInt16
    ) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_queue_unbind(
            state, channel, arena.bytes(queue), arena.bytes(exchange), arena.bytes(routingKey), amqp_empty_table)
        try check("unbinding '\(queue)' from '\(exchange)' by '\(routingKey)'")
    }

    package mutating func bind(
        exchange: String, to source: String, routingKey: String, channel: UInt16
    ) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_exchange_bind(
            state, channel, arena.bytes(exchange), arena.bytes(source), arena.bytes(routingKey), amqp_empty_table)
        try check("binding '\(exchange)' to '\(source)' by '\(routingKey)'")
    }

    /// Enables publisher confirms on a channel. The first message then has the delivery tag 1.
    package func selectConfirms(channel: UInt16) throws(AMQPError) {
        unsafe amqp_confirm_select(state, channel)
        try check("asking for publisher confirms")
    }

    /// Starts a consumer, by default with manual acknowledgement.
    /// - Parameter noAck: whether to use automatic acknowledgement, which direct reply-to requires.
    /// - Returns: the consumer's tag.
    @discardableResult
    package mutating func consume(
        _ queue: String, prefetch: UInt16, channel: UInt16, noAck: Bool = false, arguments: AMQPTable = [:]
    ) throws(AMQPError) -> String {
        if !noAck {
            unsafe amqp_basic_qos(state, channel, 0, prefetch, 0)
            try check("setting the prefetch of '\(queue)'")
        }
        arena.recycle()
        let reply = unsafe amqp_basic_consume(
            state, channel, arena.bytes(queue), amqp_empty_bytes, 0, noAck ? 1 : 0, 0, arena.table(arguments))
        try check("consuming '\(queue)'")
        return unsafe reply.map { unsafe String($0.pointee.consumer_tag) } ?? ""
    }

    /// Cancels a consumer. The messages that it has received can still be acknowledged.
    package mutating func cancel(_ tag: String, channel: UInt16) throws(AMQPError) {
        arena.recycle()
        unsafe amqp_basic_cancel(state, channel, arena.bytes(tag))
        try check("cancelling a consumer")
    }

    // MARK: Asynchronous methods

    /// Requests one message from a queue. ``next()`` then returns a delivery or ``AMQPIncoming/empty(channel:)``.
    ///
    /// Keep few fetched messages unacknowledged at a time. A quorum queue counts each of them as a consumer, and before
    /// RabbitMQ 4.1.1 a queue with more than 32 consumers can lose messages when it restarts or changes its leader.
    package mutating func get(_ queue: String, channel: UInt16) throws(AMQPError) {
        arena.recycle()
        var method = unsafe amqp_basic_get_t(ticket: 0, queue: arena.bytes(queue), no_ack: 0)
        let status = unsafe amqp_send_method(state, channel, AMQP_BASIC_GET_METHOD, &method)
        guard status == 0 else { throw AMQPError(status: status, while: "asking for a message of '\(queue)'") }
    }

    /// Acknowledges a delivery and, if `multiple` is set, all earlier deliveries on the channel.
    package func acknowledge(_ tag: UInt64, multiple: Bool, channel: UInt16) throws(AMQPError) {
        let status = unsafe amqp_basic_ack(state, channel, tag, multiple ? 1 : 0)
        guard status == 0 else { throw AMQPError(status: status, while: "acknowledging") }
    }
}
