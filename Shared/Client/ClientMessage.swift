import CarameloAMQP
import CarameloContract
import FoundationEssentials

/// A message to be published.
public struct ClientMessage: Sendable {
    /// The exchange; empty for the default exchange, which routes to the queue that the routing key names.
    public var exchange: String
    /// The routing key; it is the message's `type` too.
    public var routingKey: String
    /// The body: a JSON object. Anything else becomes a dead letter.
    public var body: [UInt8]
    /// The same each time the message is published; at most 255 bytes.
    public var messageID: String
    /// Links replies and events to the message; at most 255 bytes.
    public var correlationID: String?
    /// Headers.
    public var headers: AMQPTable = [:]
    /// A complete message, to be published unchanged.
    private var forwarded: AMQPMessage?

    /// A message for the exchange `bookings`, with a new id unless one is given.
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

    /// A message of another system, to be published unchanged.
    public init(_ message: AMQPMessage, to exchange: String, routingKey: String) {
        self.init(
            routingKey, message.body, to: exchange, messageID: message.messageID, correlationID: message.correlationID,
            headers: message.headers)
        forwarded = message
    }

    /// Whether it is this client's own command or query, as opposed to a forwarded message.
    var isOwnCommand: Bool { forwarded == nil && exchange == Exchange.bookings }

    /// Why AMQP can't transport it, if so.
    var problem: String? {
        let texts = [
            ("exchange", exchange), ("routing key", routingKey), ("message id", messageID),
            ("correlation id", correlationID ?? ""),
        ]
        return texts.first { $0.1.utf8.count > 255 }.map { "its \($0.0) is longer than 255 bytes" }
    }

    /// The message as it is published: persistent and mandatory.
    func publication(by appID: String, replyTo: String?) -> Publication {
        var message =
            forwarded ?? AMQPMessage(json: body, type: routingKey, id: messageID, time: Timestamp.now.unixSeconds)
        if forwarded == nil {
            message.headers = headers
            message.correlationID = correlationID
            message.replyTo = replyTo
            message.appID = appID
        }
        return Publication(message, to: exchange, routingKey: routingKey)
    }
}
