import CarameloAMQP
import CarameloContract

extension Delivery {
    /// A copy for republishing, with headers that record the original exchange and routing key.
    var copyForRepublishing: AMQPMessage {
        var outgoing = message
        // Remove headers that the broker acts on. The broker routes copies by CC and BCC, and continues the delivery
        // count of an earlier queue. It reads `x-death` when a message leaves a retry queue, and a malformed value
        // blocks all later messages in that queue.
        for header in ["CC", "BCC", "x-delivery-count", "x-acquired-count", "x-death"] {
            outgoing.headers[header] = nil
        }
        // Remove forged headers with our names, which would be trusted after republishing.
        if !isFromDefaultExchange { outgoing.headers = outgoing.headers.filter { !$0.key.hasPrefix("caramelo-") } }
        if replayID == nil {
            for header in [FailureHeader.replay, FailureHeader.letter] { outgoing.headers[header] = nil }
        }
        outgoing.saveUnpublishedProperties()
        outgoing.isPersistent = true
        if MessageID.ifSet(outgoing.messageID) == nil {
            outgoing.messageID = cloudEventID ?? MessageID.random()
            if outgoing.replyTo != nil { outgoing.headers[FailureHeader.generatedID] = .bool(true) }
        }
        if outgoing.type == nil { outgoing.type = routingKey }
        // Without an `app_id`, publishing would add this service's name, and the service would count as the publisher.
        if outgoing.appID == nil { outgoing.appID = "unknown" }
        if outgoing.timestamp == nil { outgoing.timestamp = Timestamp.now.unixSeconds }
        outgoing.headers[FailureHeader.exchange] = .text(exchange)
        outgoing.headers[FailureHeader.routingKey] = .text(routingKey)
        return outgoing
    }

    /// A copy of the message, addressed to its own queue. An event of a bundle becomes a separate message.
    package var forOwnQueue: OutgoingMessage {
        OutgoingMessage(to: "", routingKey: queue, message: copyForRepublishing.trimmedToFrame)
    }

    /// A copy of the message for the end of the queue from which it was consumed, which may be the quarantine.
    var requeued: OutgoingMessage { starts > 0 ? quarantined(starts: starts) : forOwnQueue }

    /// A copy that resets the broker's delivery count, for queues without a quarantine. If the message did not come
    /// through the default exchange, the copy is published to the dead-letter exchange.
    var renewed: OutgoingMessage {
        var outgoing = message
        // The broker would route copies by CC and BCC. The dead letter keeps the sender's CC under another name.
        if let carbonCopies = outgoing.headers.removeValue(forKey: "CC") {
            outgoing.headers["caramelo-cc"] = carbonCopies
        }
        for header in ["BCC", "x-delivery-count", "x-acquired-count"] { outgoing.headers[header] = nil }
        outgoing.saveUnpublishedProperties()
        outgoing.isPersistent = true
        outgoing.headers[FailureHeader.renewed] = .bool(true)
        _ = outgoing.shedHeaders { $0.hasPrefix("caramelo-") }
        let exchange = isFromDefaultExchange ? "" : Exchange.deadLetters
        return OutgoingMessage(to: exchange, routingKey: delivery.routingKey, message: outgoing)
    }

    /// A copy of the message, addressed to the quarantine of its queue.
    /// - Parameters:
    ///   - starts: how often the message's handling has started in quarantine, including the upcoming start.
    ///   - delay: the retry delay after which the copy reaches the quarantine; `nil` for no delay.
    func quarantined(starts: Int, after delay: RetrySchedule.Delay? = nil) -> OutgoingMessage {
        var outgoing = copyForRepublishing
        outgoing.headers[FailureHeader.starts] = .int(Int64(starts))
        return OutgoingMessage(
            to: delay?.name ?? "", routingKey: QueueName.quarantine(of: queue), message: outgoing.trimmedToFrame)
    }
}

extension AMQPMessage {
    /// Saves `expiration` and `user_id` as headers, because these two properties are not republished.
    package mutating func saveUnpublishedProperties() {
        for (header, value) in [(FailureHeader.expiration, expiration), (FailureHeader.userID, userID)] {
            if let value { headers[header] = .text(value) }
        }
    }

    /// The message with headers that fit into one frame. If necessary, the sender's largest headers are removed. A
    /// message with oversized headers could never be published, and would block its queue forever.
    var trimmedToFrame: AMQPMessage {
        var message = self
        _ = message.shedHeaders { $0.hasPrefix("caramelo-") }
        return message
    }
}
