import CarameloAMQP
import CarameloContract

/// Where the sender of a message waits for the reply, and the id by which the sender recognizes that reply.
package struct ReplyAddress: Sendable {
    package let replyTo: String
    package let correlationID: String?

    package init(replyTo: String, correlationID: String?) {
        self.replyTo = replyTo
        self.correlationID = correlationID
    }

    /// The reply address of a message; `nil` if the sender wants no reply. A message without a correlation id is
    /// identified by its message id, as RabbitMQ's request clients for AMQP 1.0 expect.
    package init?(_ delivery: Delivery) {
        let message = delivery.message
        guard let replyTo = message.replyTo, !replyTo.isEmpty else { return nil }
        // The message id is useless to the sender if a service has set it. That applies to a forwarded query, and to a
        // stored message that had no id.
        var isForwarded: Bool { RouteTable.find(delivery.routingKey)?.route.senders.isEmpty == true }
        let usesMessageID = message.correlationID?.isEmpty != false && delivery.hasOwnID && !isForwarded
        let messageID = usesMessageID ? MessageID.ifSet(message.messageID) : nil
        self.init(replyTo: replyTo, correlationID: messageID ?? message.correlationID)
    }

    package func reply(type: String, body: [UInt8], causedBy delivery: Delivery) -> Reply {
        Reply(to: replyTo, correlationID: correlationID, traceparent: delivery.traceparent, type: type, body: body)
    }
}

extension Delivery {
    /// False if a service has generated the `message_id`, because the sender had set none.
    package var hasOwnID: Bool { message.headers[FailureHeader.generatedID] == nil }
}
