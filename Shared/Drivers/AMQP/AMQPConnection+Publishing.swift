import CarameloCRabbitMQ
import Glibc

/// A write buffer that collects small messages, to send them in one write.
@safe struct WriteBuffer: ~Copyable {
    /// The buffer's size. Larger messages are sent separately, as are those that exceed the negotiated frame size.
    private static let size = 16_384

    private let storage = UnsafeMutablePointer<UInt8>.allocate(capacity: size)
    private(set) var used = 0

    deinit { unsafe storage.deallocate() }

    /// Appends the frames of a `basic.publish` to the buffer.
    /// - Parameter maxFrameSize: the frame size negotiated with the broker.
    /// - Returns: `false` if the message does not fit into the buffer or exceeds the frame size.
    @unsafe mutating func add(
        _ method: inout amqp_basic_publish_t, _ properties: inout amqp_basic_properties_t, _ body: amqp_bytes_t,
        channel: UInt16, maxFrameSize: Int
    ) -> Bool {
        let size = unsafe caramelo_amqp_publish(
            channel, &method, &properties, body, storage + used, Self.size - used, maxFrameSize)
        used += size
        return size > 0
    }

    /// Writes the buffer to the socket.
    /// - Returns: `false` if a write fails, or if the socket stays full for longer than the RPC timeout.
    mutating func drain(into socket: Int32) -> Bool {
        var sent = 0
        while sent < used {
            let count = unsafe send(socket, storage + sent, used - sent, Int32(MSG_NOSIGNAL))
            if count > 0 {
                sent += count
            } else {
                guard errno == EINTR || errno == EAGAIN else { return false }
                var descriptor = pollfd(fd: socket, events: Int16(POLLOUT), revents: 0)
                let isReady = unsafe poll(&descriptor, 1, Int32(AMQPConnection.Limits.rpcSeconds * 1_000))
                if isReady == 0 { return false }
            }
        }
        used = 0
        return true
    }
}

extension AMQPConnection {
    /// Publishes a message. If the channel is in confirm mode, ``next()`` later returns the confirm.
    /// - Parameters:
    ///   - appID: the `app_id`, if the message has none.
    ///   - isBuffered: whether the message may stay in the write buffer until the next ``flush()``.
    package mutating func publish(
        _ message: AMQPMessage, to exchange: String, routingKey: String, by appID: String? = nil, isMandatory: Bool,
        isBuffered: Bool = false, channel: UInt16
    ) throws(AMQPError) {
        arena.recycle()
        var message = message
        let maxFrameSize = Int(unsafe amqp_get_frame_max(state))
        if maxFrameSize < Self.defaultFrameSize {
            _ = message.shedHeaders(toFit: maxFrameSize) { $0.hasPrefix("caramelo-") }
        }
        var properties = unsafe arena.properties(message, appID)
        var method = unsafe amqp_basic_publish_t(
            ticket: 0, exchange: arena.bytes(exchange), routing_key: arena.bytes(routingKey),
            mandatory: isMandatory ? 1 : 0, immediate: 0)
        // If the buffer is full, flush it and try once more. Messages that still do not fit, and all messages over TLS,
        // are sent directly by librabbitmq.
        var isAdded = false
        for _ in 1...2 where !isTLS && !isAdded {
            isAdded = unsafe message.body.withUnsafeBytes { body in
                unsafe writeBuffer.add(
                    &method, &properties, Self.bytes(body), channel: channel,
                    maxFrameSize: maxFrameSize)
            }
            if !isAdded { try flush() }
        }
        if !isAdded {
            let status = unsafe message.body.withUnsafeBytes { body in
                unsafe amqp_basic_publish(
                    state, channel, method.exchange, method.routing_key, method.mandatory, 0, &properties,
                    Self.bytes(body))
            }
            guard status == 0 else { throw AMQPError(status: status, while: "publishing") }
        }
        if !isBuffered { try flush() }
    }

    /// Sends the buffered messages. Call it before any other AMQP method, which would otherwise overtake them.
    package mutating func flush() throws(AMQPError) {
        guard writeBuffer.used > 0 else { return }
        guard writeBuffer.drain(into: socket) else {
            throw AMQPError(.connectionLost, "publishing: the connection does not accept data")
        }
    }

    private static func bytes(_ body: UnsafeRawBufferPointer) -> amqp_bytes_t {
        unsafe amqp_bytes_t(len: body.count, bytes: UnsafeMutableRawPointer(mutating: body.baseAddress))
    }
}
