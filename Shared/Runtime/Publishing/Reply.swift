import CarameloAMQP
import CarameloContract

/// A reply to the sender of a message, sent best effort.
package struct Reply: Sendable {
    package let address: String
    package let correlationID: String?
    /// The answer's trace context.
    let traceparent: AMQPValue?
    /// The answer: a JSON object.
    package let body: [UInt8]
    package let type: String
    /// The code of a reply that refuses the message, for the metrics.
    private(set) var refusal: String?

    /// The reply to a message; none if it has no `reply_to`.
    /// - Parameter asked: the query's original routing key, if it was forwarded under another.
    package static func to(_ query: Delivery, _ body: some Encodable, asked: String? = nil) -> [Reply] {
        to(query, json: JSON.encode(body), refusal: (body as? CommandReply)?.rawCode, asked: asked)
    }

    /// The same for a body that is already encoded, or that is encoded only if there is a `reply_to`.
    package static func to(
        _ query: Delivery, json: @autoclosure () -> [UInt8], refusal: String? = nil, asked: String? = nil
    ) -> [Reply] {
        guard let address = ReplyAddress(query) else { return [] }
        // Publishers ask by keys with their name.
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
