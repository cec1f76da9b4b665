/// A value in a message's headers or a declaration's arguments.
public enum AMQPValue: Sendable, Equatable {
    /// A Boolean.
    case bool(Bool)
    /// An integer of any width.
    case int(Int64)
    /// A floating-point number of either width.
    case double(Double)
    /// Text.
    case text(String)
    /// Bytes without a known encoding.
    case bytes([UInt8])
    /// Seconds since 1970.
    case timestamp(UInt64)
    /// A decimal number: `value` divided by ten to the power of `scale`.
    case decimal(scale: UInt8, value: UInt32)
    /// A table of named values.
    case table(AMQPTable)
    /// A list of values.
    case array([AMQPValue])
    /// Nothing.
    case void

    /// The text, where it is one.
    public var text: String? {
        if case .text(let text) = self { text } else { nil }
    }

    /// The integer, where it is one.
    public var int: Int? {
        if case .int(let value) = self { Int(value) } else { nil }
    }
}

/// Named values: a message's headers, or a declaration's arguments.
public typealias AMQPTable = [String: AMQPValue]

/// A message: its body and those AMQP properties that are used here.
public struct AMQPMessage: Sendable, Equatable {
    /// The payload.
    public var body: [UInt8]
    /// The body's media type.
    public var contentType: String?
    /// The body's encoding, such as `gzip`.
    public var contentEncoding: String?
    /// Headers.
    public var headers: AMQPTable = [:]
    /// Whether the broker keeps it on disk (delivery mode 2).
    public var isPersistent = true
    /// 0 to 255; 4 if unset. Quorum queues ignore it up to RabbitMQ 3.13. From 4.0 on they prefer priorities above 4,
    /// and from 4.3 on they deliver in strict order of 32 priorities.
    public var priority: UInt8?
    /// Links a reply to its query.
    public var correlationID: String?
    /// The queue that an answer goes to.
    public var replyTo: String?
    /// The message's id, chosen by its publisher.
    public var messageID: String?
    /// When it was published, in seconds since 1970.
    public var timestamp: UInt64?
    /// What kind of message it is.
    public var type: String?
    /// The program that published it.
    public var appID: String?
    /// Milliseconds after which the broker may drop the message. It is read but never republished: a message that we
    /// have accepted must not expire.
    public var expiration: String?
    /// The sender's login, checked by the broker. It is read but never republished, because our login differs.
    public var userID: String?
    /// Our own login, which is published as `user_id`.
    package var login: String?

    /// A persistent message with `body` and no properties.
    public init(body: [UInt8] = []) { self.body = body }

    /// A persistent message with a JSON object and the usual properties.
    /// - Parameters:
    ///   - json: the body.
    ///   - type: what kind of message it is.
    ///   - id: its id, which stays the same when it is published again.
    ///   - time: when its contents came about, in seconds since 1970.
    public init(json body: [UInt8], type: String, id: String, time: UInt64) {
        self.body = body
        contentType = "application/json"
        self.type = type
        messageID = id
        timestamp = time
    }
}

/// A delivered message. It is a class because copying so many properties for each step would be slow.
@usableFromInline package final class AMQPDelivery: Sendable {
    package let channel: UInt16
    package let tag: UInt64
    /// Whether it may have been delivered before.
    package let isRedelivered: Bool
    package let exchange: String
    package let routingKey: String
    @usableFromInline package let message: AMQPMessage

    package init(
        channel: UInt16, tag: UInt64, isRedelivered: Bool, exchange: String, routingKey: String, message: AMQPMessage
    ) {
        self.channel = channel
        self.tag = tag
        self.isRedelivered = isRedelivered
        self.exchange = exchange
        self.routingKey = routingKey
        self.message = message
    }
}

/// Something that the broker sends unasked.
package enum AMQPIncoming: Sendable {
    /// A message for a consumer, or the reply to ``AMQPConnection/get(_:channel:)``.
    case delivery(AMQPDelivery)
    /// The queue asked by ``AMQPConnection/get(_:channel:)`` is empty.
    case empty(channel: UInt16)
    /// The broker has stored the message with this delivery tag (`multiple`: and all before it).
    case confirmed(tag: UInt64, multiple: Bool, channel: UInt16)
    /// The broker could not store the message with this delivery tag (`multiple`: and all before it).
    case refused(tag: UInt64, multiple: Bool, channel: UInt16)
    /// No queue is bound for a mandatory message. Its confirm follows.
    case returned(exchange: String, routingKey: String, message: AMQPMessage, reason: String)
    /// The broker ended a consumer, because its queue was deleted or lost its leader.
    case consumerCancelled(tag: String)
    /// An alarm: the broker reads no further messages from this connection.
    case blocked(reason: String)
    /// The alarm is over.
    case unblocked
}
