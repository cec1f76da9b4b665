import CarameloAMQP
import CarameloContract
import FoundationEssentials

/// An encoded message with its AMQP properties, for the `publish` methods of ``BookingClient``.
public struct ClientMessage: Sendable {
    /// The exchange to publish to. An empty name means the default exchange, which delivers to the queue that the
    /// routing key names.
    public var exchange: String
    /// The routing key, which also becomes the message's AMQP `type`; at most 255 bytes.
    public var routingKey: String
    /// The message as a JSON object in UTF-8. A command with any other body becomes a dead letter.
    public var body: [UInt8]
    /// The AMQP `message_id`, at most 255 bytes. Keep it when you publish the message again, so that the duplicate is
    /// recognised.
    public var messageID: String
    /// The AMQP `correlation_id`, at most 255 bytes. The services copy it to the replies and events that the message
    /// causes.
    public var correlationID: String?
    /// The AMQP headers, such as a W3C `traceparent`.
    public var headers: AMQPTable = [:]
    /// Whether a person waits for the outcome of this `booking.request` or `booking.group`. From RabbitMQ 4 on, such a
    /// message passes the queued messages of a bulk load. Other commands ignore this property, to keep their order.
    public var isInteractive = false
    /// The original message, if this message is forwarded unchanged.
    private var forwarded: AMQPMessage?

    /// The lowest AMQP priority that quorum queues deliver before messages without a priority.
    private static let interactivePriority: UInt8 = 5

    /// Creates a message, by default for the exchange `bookings`. If `messageID` is nil, a UUID is generated.
    public init(
        _ routingKey: String, _ body: [UInt8], to exchange: String = Exchange.bookings, messageID: String? = nil,
        correlationID: String? = nil, headers: AMQPTable = [:]
    ) {
        self.exchange = exchange
        self.routingKey = routingKey
        self.body = body
        self.messageID = messageID ?? UUID().uuidString.lowercased()
        self.correlationID = correlationID
        self.headers = headers
    }

    /// Creates a message that forwards an existing AMQP message with its body and properties unchanged. Later changes
    /// to the properties other than ``exchange`` and ``routingKey`` are not published.
    public init(_ message: AMQPMessage, to exchange: String, routingKey: String) {
        self.init(
            routingKey, message.body, to: exchange, messageID: message.messageID, correlationID: message.correlationID,
            headers: message.headers)
        forwarded = message
    }

    /// Whether this is the client's own command or query, as opposed to a forwarded message.
    var isOwnCommand: Bool { forwarded == nil && exchange == Exchange.bookings }

    /// The reason why AMQP cannot transport the message; nil if it can.
    var problem: String? {
        let texts = [
            ("exchange", exchange), ("routing key", routingKey), ("message id", messageID),
            ("correlation id", correlationID ?? ""),
        ]
        return texts.first { $0.1.wireSize > AMQPMessage.maxPropertySize }.map {
            "its \($0.0) is longer than 255 bytes"
        }
    }

    /// Returns the message as the connection publishes it: persistent and mandatory.
    func publication(by appID: String, replyTo: String?) -> Publication {
        var message =
            forwarded ?? AMQPMessage(json: body, type: routingKey, id: messageID, time: Timestamp.now.unixSeconds)
        if forwarded == nil {
            message.headers = headers
            message.correlationID = correlationID
            message.replyTo = replyTo
            message.appID = appID
            let mayPass = [RoutingKey.bookingRequest, RoutingKey.bookingGroup].contains(routingKey)
            if isInteractive, mayPass { message.priority = Self.interactivePriority }
        }
        return Publication(message, to: exchange, routingKey: routingKey)
    }
}
