import CarameloCRabbitMQ
import Glibc

extension AMQPConnection {
    /// A message whose frames have not all arrived. It is a class so that the body can grow without being copied.
    final class PartialMessage {
        enum Kind {
            case delivery(tag: UInt64, isRedelivered: Bool)
            case returned(reason: String)
        }
        let kind: Kind
        let exchange: String
        let routingKey: String
        var message = AMQPMessage()
        var missingBytes = 0

        init(kind: Kind, exchange: String, routingKey: String) {
            self.kind = kind
            self.exchange = exchange
            self.routingKey = routingKey
        }

        func completed(channel: UInt16) -> AMQPIncoming {
            switch kind {
            case .delivery(let tag, let isRedelivered):
                .delivery(
                    AMQPDelivery(
                        channel: channel, tag: tag, isRedelivered: isRedelivered, exchange: exchange,
                        routingKey: routingKey, message: message))
            case .returned(let reason):
                .returned(exchange: exchange, routingKey: routingKey, message: message, reason: reason)
            }
        }
    }

    /// Returns the next message or notification without blocking; `nil` if none has arrived. Also sends heartbeats when
    /// they are due.
    /// - Throws: ``AMQPError`` when the connection is lost or the broker closed it or one of its channels.
    package mutating func next() throws(AMQPError) -> AMQPIncoming? {
        while true {
            var frame = unsafe amqp_frame_t()
            var noWait = timeval(tv_sec: 0, tv_usec: 0)
            let status = unsafe amqp_simple_wait_frame_noblock(state, &frame, &noWait)
            if status == AMQP_STATUS_TIMEOUT.rawValue {
                unsafe amqp_maybe_release_buffers(state)
                return nil
            }
            guard status == 0 else { throw AMQPError(status: status, while: "reading") }
            if let incoming = try unsafe handle(frame) { return incoming }
        }
    }

    /// Waits for the next message or notification; `nil` if none arrives before `deadline`.
    package mutating func next(before deadline: ContinuousClock.Instant) throws(AMQPError) -> AMQPIncoming? {
        while true {
            if let incoming = try next() { return incoming }
            let remainingMilliseconds = (deadline - .now) / .milliseconds(1)
            if remainingMilliseconds <= 0 { return nil }
            var descriptor = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
            _ = unsafe poll(&descriptor, 1, Int32(min(remainingMilliseconds + 1, 2_000)))
        }
    }

    /// Processes one frame. Returns `nil` if the frame is irrelevant, or if its message is still incomplete.
    private mutating func handle(_ frame: amqp_frame_t) throws(AMQPError) -> AMQPIncoming? {
        switch Int32(unsafe frame.frame_type) {
        case AMQP_FRAME_METHOD:
            return try unsafe handle(frame.payload.method, channel: frame.channel)
        case AMQP_FRAME_HEADER:
            let header = unsafe frame.payload.properties
            let size = Int(clamping: unsafe header.body_size)
            let properties = unsafe header.decoded.load(as: amqp_basic_properties_t.self)
            guard let partial = unsafe partial[frame.channel] else { return nil }
            partial.message = unsafe AMQPMessage(properties, bodySize: size, &textCache)
            partial.missingBytes = size
            return size == 0 ? finish(unsafe frame.channel) : nil
        case AMQP_FRAME_BODY:
            guard let partial = unsafe partial[frame.channel] else { return nil }
            let fragment = unsafe frame.payload.body_fragment
            let bytes = unsafe UnsafeRawBufferPointer(start: fragment.bytes, count: fragment.len)
            unsafe partial.message.body.append(contentsOf: bytes)
            partial.missingBytes -= bytes.count
            return partial.missingBytes == 0 ? finish(unsafe frame.channel) : nil
        default:
            return nil
        }
    }

    private mutating func finish(_ channel: UInt16) -> AMQPIncoming? {
        guard let finished = partial.removeValue(forKey: channel) else { return nil }
        unreleasedBytes += finished.message.body.count + 1_024
        // Everything has been copied, so release librabbitmq's buffers. While messages arrive without a pause, as when
        // a whole stream is read, `next()` never reaches its own call to release them.
        if unreleasedBytes > 1 << 18, partial.isEmpty {
            unsafe amqp_maybe_release_buffers(state)
            unreleasedBytes = 0
        }
        return finished.completed(channel: channel)
    }

    private mutating func handle(_ method: amqp_method_t, channel: UInt16) throws(AMQPError) -> AMQPIncoming? {
        guard let decoded = unsafe method.decoded else { return nil }
        switch unsafe method.id {
        case AMQP_BASIC_DELIVER_METHOD:
            let deliver = unsafe decoded.load(as: amqp_basic_deliver_t.self)
            partial[channel] = unsafe PartialMessage(
                kind: .delivery(tag: deliver.delivery_tag, isRedelivered: deliver.redelivered != 0),
                exchange: textCache.exchange.text(deliver.exchange),
                routingKey: textCache.routingKey.text(deliver.routing_key))
            return nil
        case AMQP_BASIC_GET_OK_METHOD:
            let getOK = unsafe decoded.load(as: amqp_basic_get_ok_t.self)
            partial[channel] = unsafe PartialMessage(
                kind: .delivery(tag: getOK.delivery_tag, isRedelivered: getOK.redelivered != 0),
                exchange: String(getOK.exchange), routingKey: String(getOK.routing_key))
            return nil
        case AMQP_BASIC_GET_EMPTY_METHOD:
            return .empty(channel: channel)
        case AMQP_BASIC_RETURN_METHOD:
            let returned = unsafe decoded.load(as: amqp_basic_return_t.self)
            partial[channel] = unsafe PartialMessage(
                kind: .returned(reason: "\(returned.reply_code) \(String(returned.reply_text))"),
                exchange: String(returned.exchange), routingKey: String(returned.routing_key))
            return nil
        case AMQP_BASIC_ACK_METHOD:
            let ack = unsafe decoded.load(as: amqp_basic_ack_t.self)
            return unsafe .confirmed(tag: ack.delivery_tag, multiple: ack.multiple != 0, channel: channel)
        case AMQP_BASIC_NACK_METHOD:
            let nack = unsafe decoded.load(as: amqp_basic_nack_t.self)
            return unsafe .refused(tag: nack.delivery_tag, multiple: nack.multiple != 0, channel: channel)
        case AMQP_BASIC_CANCEL_METHOD:
            return unsafe .consumerCancelled(tag: String(decoded.load(as: amqp_basic_cancel_t.self).consumer_tag))
        case AMQP_CONNECTION_BLOCKED_METHOD:
            return unsafe .blocked(reason: String(decoded.load(as: amqp_connection_blocked_t.self).reason))
        case AMQP_CONNECTION_UNBLOCKED_METHOD:
            return .unblocked
        case AMQP_CHANNEL_CLOSE_METHOD, AMQP_CONNECTION_CLOSE_METHOD:
            throw unsafe AMQPError(closing: method, while: "using the connection")
        default:
            return nil
        }
    }
}
