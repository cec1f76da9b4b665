import CarameloAMQP
import CarameloContract

extension Delivery {
    /// A copy for republishing, with headers that record the original exchange and routing key.
    var copy: AMQPMessage {
        var next = message
        // Remove headers that the broker acts on. It routes copies by CC and BCC, and continues an earlier queue's
        // delivery count. It reads `x-death` when a message leaves a retry queue, and a malformed one blocks all
        // messages behind it.
        for header in ["CC", "BCC", "x-delivery-count", "x-acquired-count", "x-death"] { next.headers[header] = nil }
        // Remove forged headers with our names, which would be trusted after republishing.
        if !isFromOurselves { next.headers = next.headers.filter { !$0.key.hasPrefix("caramelo-") } }
        if replay == nil { for header in [FailureHeader.replay, FailureHeader.letter] { next.headers[header] = nil } }
        next.keepUnpublished()
        next.isPersistent = true
        if next.messageID?.isEmpty != false {
            next.messageID = MessageID.random()
            if next.replyTo != nil { next.headers[FailureHeader.generatedID] = .bool(true) }
        }
        if next.type == nil { next.type = routingKey }
        // Without an `app_id`, publishing would add this service's, and it would count as the publisher.
        if next.appID == nil { next.appID = "unknown" }
        if next.timestamp == nil { next.timestamp = Timestamp.now.unixSeconds }
        next.headers[FailureHeader.exchange] = .text(exchange)
        next.headers[FailureHeader.routingKey] = .text(routingKey)
        return next
    }
}

extension AMQPMessage {
    /// Saves as headers the two properties that are not republished.
    package mutating func keepUnpublished() {
        for (header, value) in [(FailureHeader.expiration, expiration), (FailureHeader.userID, userID)] {
            if let value { headers[header] = .text(value) }
        }
    }

    /// The message, without the sender's largest headers if ours would not fit into a frame otherwise. An oversized
    /// message could never be published, and would block its queue for ever.
    var fitting: AMQPMessage {
        var message = self
        _ = message.shedHeaders { $0.hasPrefix("caramelo-") }
        return message
    }
}
