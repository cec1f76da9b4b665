/// An AMQP field value, as used in a message's headers and in the arguments of a declaration.
public enum AMQPValue: Sendable, Equatable {
    /// An AMQP Boolean (field type `t`).
    case bool(Bool)
    /// An integer. All AMQP integer types are read into this case, and the value is sent as a signed 64-bit integer.
    case int(Int64)
    /// A floating-point number. Both AMQP widths are read into this case, and the value is sent with 64 bits.
    case double(Double)
    /// An AMQP long string. Received bytes that are not valid UTF-8 appear as private-use code points, and are sent
    /// again unchanged.
    case text(String)
    /// A byte array that is not interpreted as text.
    case bytes([UInt8])
    /// A point in time, in seconds since 1970-01-01T00:00:00Z.
    case timestamp(UInt64)
    /// A decimal number: `value` divided by ten to the power of `scale`.
    case decimal(scale: UInt8, value: UInt32)
    /// A nested table. In a received message, values that are nested 100 or more levels deep are not preserved.
    case table(AMQPTable)
    /// An array, whose elements may have different types.
    case array([AMQPValue])
    /// The absence of a value. A received value that is nested too deeply also becomes `void`.
    case void

    /// The string of a `text` value; `nil` for every other case.
    public var text: String? {
        if case .text(let text) = self { text } else { nil }
    }

    /// The number of an `int` value; `nil` for every other case.
    public var int: Int? {
        if case .int(let value) = self { Int(value) } else { nil }
    }
}

/// An AMQP field table, such as a message's headers or the arguments of a declaration.
public typealias AMQPTable = [String: AMQPValue]

/// An AMQP message: a body, and the AMQP properties that Caramelo uses.
///
/// AMQP limits each text property to 255 bytes.
public struct AMQPMessage: Sendable, Equatable {
    /// The payload, which the broker does not interpret.
    public var body: [UInt8]
    /// The body's media type, such as `application/json`.
    public var contentType: String?
    /// The body's encoding, such as `gzip`.
    public var contentEncoding: String?
    /// The application headers. Together with the other properties they must fit into one frame; see
    /// ``shedHeaders(toFit:except:)``.
    public var headers: AMQPTable = [:]
    /// Whether the broker stores the message on disk (delivery mode 2). The default is `true`.
    public var isPersistent = true
    /// The priority, from 0 to 255; `nil` counts as 4. Quorum queues ignore priorities up to RabbitMQ 3.13. From 4.0 on
    /// they prefer priorities above 4, and from 4.3 on they deliver in strict order of 32 priorities.
    public var priority: UInt8?
    /// An id that a reply copies from its query, so that the sender can match the two.
    public var correlationID: String?
    /// The queue to which the receiver should send its reply.
    public var replyTo: String?
    /// The message's id, chosen by its publisher.
    public var messageID: String?
    /// When the message was published, in seconds since 1970-01-01T00:00:00Z.
    public var timestamp: UInt64?
    /// The message type, such as `booking.confirmed`, which tells the receiver how to decode the body.
    public var type: String?
    /// The name of the program that published the message. The broker does not verify it.
    public var appID: String?
    /// The time in milliseconds after which the broker may drop the message. This property is received but never
    /// published, because a message that Caramelo has accepted must not expire.
    public var expiration: String?
    /// The broker user that published the message, as verified by the broker. This property is received but never
    /// republished, because the broker accepts only the user of the publishing connection.
    public var userID: String?
    /// The broker user of the publishing connection. If set, it is published as `user_id`.
    package var login: String?

    /// Creates a persistent message with no other properties.
    public init(body: [UInt8] = []) { self.body = body }

    /// Creates a persistent message with the content type `application/json`.
    /// - Parameters:
    ///   - json: the body, as encoded JSON.
    ///   - type: the message type, such as `booking.confirmed`.
    ///   - id: the message id. Use the same id when the message is published again.
    ///   - time: when the message's contents were created, in seconds since 1970-01-01T00:00:00Z.
    public init(json body: [UInt8], type: String, id: String, time: UInt64) {
        self.body = body
        contentType = "application/json"
        self.type = type
        messageID = id
        timestamp = time
    }
}

/// A delivered message. It is a class because copying so many properties at each processing step would be slow.
@usableFromInline package final class AMQPDelivery: Sendable {
    package let channel: UInt16
    package let tag: UInt64
    /// Whether the message may have been delivered before.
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

/// A message or notification that the broker sends asynchronously.
package enum AMQPIncoming: Sendable {
    /// A message for a consumer, or the reply to ``AMQPConnection/get(_:channel:)``.
    case delivery(AMQPDelivery)
    /// ``AMQPConnection/get(_:channel:)`` has found its queue empty.
    case empty(channel: UInt16)
    /// The broker has confirmed the message with this delivery tag and, if `multiple` is set, all earlier messages.
    case confirmed(tag: UInt64, multiple: Bool, channel: UInt16)
    /// The broker could not store the message with this delivery tag and, if `multiple` is set, all earlier messages.
    case refused(tag: UInt64, multiple: Bool, channel: UInt16)
    /// A mandatory message could not be routed to any queue. The message's confirm follows.
    case returned(exchange: String, routingKey: String, message: AMQPMessage, reason: String)
    /// The broker has cancelled a consumer, because the queue was deleted or lost its leader.
    case consumerCancelled(tag: String)
    /// A memory or disk alarm has begun. The broker reads no further messages from this connection.
    case blocked(reason: String)
    /// The alarm is over.
    case unblocked
}
