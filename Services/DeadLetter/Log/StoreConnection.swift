import CarameloAMQP
import CarameloLocking
import CarameloRuntime

/// A blocking AMQP connection to the store's streams and queues, which reads one stream or queue at a time. Discard the
/// connection after an error.
final class StoreConnection {
    /// The timeout for a confirm, and for an awaited message.
    private static let timeout = Duration.seconds(20)
    /// The number of messages that the broker may send ahead. The broker keeps them in memory until they are read, and
    /// a prefetch can't limit their size. Records and pages are smaller than 200 kB, so a window takes at most 25 MB.
    static let window = 128
    private static let lockChannel: UInt16 = 4
    private var amqp: AMQPConnection
    private var published: (count: UInt64, unconfirmed: Set<UInt64>, at: ContinuousClock.Instant) = (0, [], .now)
    /// The state of the current subscription. `prefetch` is `nil` for a queue, whose messages are acknowledged only by
    /// an explicit call to ``acknowledge(except:)``.
    private var reading: (channel: UInt16, prefetch: Int?, delivered: UInt64, acknowledged: UInt64) = (0, nil, 0, 0)
    private var lastChannel: UInt16 = 0
    private var consumer = (tag: "", queue: "")
    private var isLocked = false

    /// Connects to the first reachable node of `broker`.
    static func open(_ broker: [AMQPAddress], _ name: String) throws -> StoreConnection {
        do {
            let amqp = try AMQPConnection(to: broker[0], name: "dead-letter " + name)
            try amqp.openChannel(1)
            try amqp.selectConfirms(channel: 1)
            return StoreConnection(amqp)
        } catch {
            if broker.count == 1 { throw error }
            return try open(Array(broker.dropFirst()), name)
        }
    }

    private init(_ amqp: consuming AMQPConnection) { self.amqp = amqp }

    /// Runs `body` with a new connection.
    static func with<T>(_ broker: [AMQPAddress], _ body: (StoreConnection) throws -> T) throws -> T {
        let connection = try StoreConnection.open(broker, "store")
        let result = try body(connection)
        connection.close()
        return result
    }

    func close() { amqp.logOut() }

    var socket: Int32 { amqp.socket }

    /// Declares a stream, or another kind of queue.
    func declare(_ name: String, _ arguments: AMQPTable = ["x-queue-type": .text("stream")]) throws {
        try amqp.declareQueue(name, arguments: arguments, channel: 1)
    }

    /// Calls `body` with the underlying connection and a channel, for AMQP methods that this class does not wrap.
    func use<T>(_ body: (inout AMQPConnection, UInt16) throws -> T) throws -> T { try body(&amqp, 1) }

    /// Publishes messages. ``next(isAwaited:)`` waits for their confirms.
    func send(_ messages: [AMQPMessage], to queue: String) throws {
        for message in messages {
            try amqp.publish(message, to: "", routingKey: queue, isMandatory: true, isBuffered: true, channel: 1)
            published.count += 1
            published.unconfirmed.insert(published.count)
        }
        try amqp.flush()
        published.at = .now
    }

    /// Waits until the broker has confirmed all published messages. Deliveries that arrive meanwhile are dropped.
    func waitForConfirms() throws { while try next(isAwaited: false) != nil {} }

    // MARK: Reading

    /// Subscribes to a stream at `offset`, or to a queue if `offset` is `nil`. Any previous subscription ends.
    func subscribe(_ name: String, from offset: AMQPValue?, prefetch: Int = StoreConnection.window) throws {
        try unsubscribe()
        // Alternate between two channels. The previous channel may still receive deliveries, and librabbitmq retains
        // several hundred kilobytes for each new channel number.
        reading = (lastChannel == 2 ? 3 : 2, offset == nil ? nil : prefetch, 0, 0)
        lastChannel = reading.channel
        try amqp.openChannel(lastChannel)
        let arguments = offset.map { ["x-stream-offset": $0] } ?? [:]
        let tag = try amqp.consume(name, prefetch: UInt16(prefetch), channel: lastChannel, arguments: arguments)
        consumer = (tag, name)
    }

    /// Whether the broker allows ``raisePrefetch(to:)``.
    var canRaisePrefetch: Bool { amqp.canChangePrefetch }

    /// Lets the broker deliver more messages of a queue, although no message has been acknowledged.
    func raisePrefetch(to prefetch: Int) throws {
        try amqp.changePrefetch(of: consumer.tag, on: consumer.queue, to: UInt16(prefetch), channel: reading.channel)
    }

    /// Runs `body` while this connection is the single active consumer of a queue, which must not be empty.
    func withLock<T>(on queue: String, _ body: () throws -> T) throws -> T {
        try amqp.openChannel(Self.lockChannel)
        try amqp.consume(queue, prefetch: 1, channel: Self.lockChannel)
        isLocked = false
        while !isLocked { _ = try process(amqp.next(before: .now + Self.timeout)) }
        let result = try body()
        try amqp.closeChannel(Self.lockChannel)
        return result
    }

    func unsubscribe() throws {
        if reading.channel != 0 { try amqp.closeChannel(reading.channel) }
        reading = (0, nil, 0, 0)
    }

    /// Returns the next message, with its offset if the message comes from a stream.
    /// - Returns: `nil` if `isAwaited` is false, no message has arrived, and all published messages are confirmed.
    func next(isAwaited: Bool = true) throws -> (message: AMQPMessage, offset: Int)? {
        while true {
            let isIdle = !isAwaited && published.unconfirmed.isEmpty
            let since = published.unconfirmed.isEmpty ? .now : published.at
            let incoming = try amqp.next(before: isIdle ? since : since + Self.timeout)
            if case nil = incoming, isIdle {
                // The broker closes a channel whose deliveries stay unacknowledged for too long. Up to RabbitMQ 4.2,
                // this also applies to streams.
                if reading.prefetch != nil { try acknowledge() }
                return nil
            }
            if let message = try process(incoming) { return (message, message.headers["x-stream-offset"]?.int ?? 0) }
        }
    }

    /// Updates the state for a delivery, confirm or cancellation. An `incoming` of `nil` means a timeout.
    /// - Returns: the message, if it is a delivery of the current subscription.
    private func process(_ incoming: AMQPIncoming?) throws -> AMQPMessage? {
        switch incoming {
        case .delivery(let delivery) where delivery.channel == reading.channel:
            reading.delivered = delivery.tag
            if (reading.delivered - reading.acknowledged) * 2 >= reading.prefetch ?? .max { try acknowledge() }
            return delivery.message
        case .delivery(let delivery) where delivery.channel == Self.lockChannel: isLocked = true
        case .confirmed(let tag, true, _): published.unconfirmed = published.unconfirmed.filter { $0 > tag }
        case .confirmed(let tag, false, _): published.unconfirmed.remove(tag)
        case .refused, .returned: throw AMQPError(.connectionLost, "the broker refused a record")
        case .consumerCancelled: throw AMQPError(.server(404), "a stream of the store was deleted")
        case nil: throw AMQPError(.timedOut, "timed out waiting for a record")
        default: break
        }
        return nil
    }

    /// Acknowledges all delivered messages except the last `latest` messages.
    func acknowledge(except latest: UInt64 = 0) throws {
        guard reading.delivered > reading.acknowledged + latest else { return }
        reading.acknowledged = reading.delivered - latest
        try amqp.acknowledge(reading.acknowledged, multiple: true, channel: reading.channel)
    }

    /// Returns a stream's last offset. AMQP has no query for the offset, so this method appends a probe message that
    /// neither format reads as a record.
    func end(of stream: String) throws -> Int {
        var marker = AMQPMessage(body: Array(MessageID.random().utf8))
        // In format 1, a message without this header is a letter.
        marker.headers[LogRecord.kindHeader] = .text("end")
        try subscribe(stream, from: .text("next"))
        try send([marker], to: stream)
        while true { if let (message, offset) = try next(), message.body == marker.body { return offset } }
    }

    /// Reads a stream, by default to its end.
    func read(
        _ stream: String, from first: Int = 0, to last: Int? = nil, prefetch: Int = StoreConnection.window,
        each handle: (AMQPMessage, Int) throws -> Void
    ) throws {
        let last = try last ?? end(of: stream)
        let first = min(first, last)
        try subscribe(stream, from: .int(Int64(first)), prefetch: min(prefetch, last - first + 1))
        while let (message, offset) = try next() {
            // A stream may deliver messages from before the requested offset.
            if offset >= first { try handle(message, offset) }
            if offset >= last { return try unsubscribe() }
        }
    }
}
