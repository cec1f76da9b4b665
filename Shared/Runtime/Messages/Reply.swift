import CarameloAMQP
import CarameloContract

/// A reply to the sender of a message, sent best effort.
package struct Reply: Sendable {
    package let address: String
    package let correlationID: String?
    /// The W3C trace context of the reply.
    let traceparent: AMQPValue?
    /// The body, which is a JSON object.
    package let body: [UInt8]
    package let type: String
    /// The error code if the reply refuses the message; used for metrics.
    private(set) var refusal: String?
    /// The explanation of a refusal that must not be lost: the command becomes a dead letter if the reply cannot be
    /// delivered.
    var deadLetterDetail: String?

    /// The reply to a message, in an array that is empty if the message has no `reply_to`.
    /// - Parameter asked: the query's original routing key, if the query was forwarded with another key.
    package static func to(_ query: Delivery, _ body: some Encodable, asked: String? = nil) -> [Reply] {
        to(query, json: JSON.encode(body), refusal: (body as? CommandReply)?.code?.rawValue, asked: asked)
    }

    /// The reply with an encoded body, which is evaluated only if the message has a `reply_to`.
    package static func to(
        _ query: Delivery, json: @autoclosure () -> [UInt8], refusal: String? = nil, asked: String? = nil
    ) -> [Reply] {
        guard let address = ReplyAddress(query) else { return [] }
        // The type is based on the route's key, because a routing key may also contain a publisher's name.
        let type = asked ?? RouteTable.find(query.routingKey)?.route.key ?? query.routingKey
        var reply = address.reply(type: type + ".answer", body: json(), causedBy: query)
        reply.refusal = refusal
        return [reply]
    }

    package init(
        to address: String, correlationID: String?, traceparent: AMQPValue? = nil, type: String, body: [UInt8]
    ) {
        self.address = address
        self.correlationID = correlationID
        self.traceparent = traceparent
        self.type = type
        self.body = body
    }

    func publication(by appID: String) -> Publication {
        var message = AMQPMessage(json: body, type: type, id: MessageID.random(), time: Timestamp.now.unixSeconds)
        message.correlationID = correlationID
        message.headers["traceparent"] = traceparent
        message.appID = appID
        // The broker returns mandatory messages for direct reply-to as unroutable, even those it delivers.
        return Publication(message, to: "", routingKey: address, isMandatory: !Self.isDirect(address))
    }

    static func isDirect(_ address: String) -> Bool { address.utf8.starts(with: "amq.rabbitmq.reply-to.".utf8) }
}
