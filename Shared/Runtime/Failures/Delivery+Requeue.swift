import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The message, addressed to its own queue. An event of a bundle becomes a separate message.
    package var forOwnQueue: OutgoingMessage {
        OutgoingMessage(to: "", routingKey: queue, message: copyForRepublishing.trimmedToFrame)
    }

    /// The message, addressed to the end of the queue that it came from.
    var requeued: OutgoingMessage { starts > 0 ? quarantined(starts: starts) : forOwnQueue }

    /// The message, republished to reset the broker's count of returns; for queues without a quarantine. A message that
    /// came through another exchange becomes a dead letter instead.
    var renewed: OutgoingMessage {
        var outgoing = message
        // The broker would route copies by CC and BCC. The dead letter keeps the sender's CC under another name.
        if let carbonCopies = outgoing.headers.removeValue(forKey: "CC") {
            outgoing.headers["caramelo-cc"] = carbonCopies
        }
        for header in ["BCC", "x-delivery-count", "x-acquired-count"] { outgoing.headers[header] = nil }
        outgoing.keepUnpublished()
        outgoing.isPersistent = true
        outgoing.headers[FailureHeader.renewed] = .bool(true)
        _ = outgoing.shedHeaders { $0.hasPrefix("caramelo-") }
        let exchange = isFromOurselves ? "" : Exchange.deadLetters
        return OutgoingMessage(to: exchange, routingKey: delivery.routingKey, message: outgoing)
    }
}
