import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The message, addressed to its own queue. An event of a bundle becomes a separate message.
    package var forOwnQueue: OutgoingMessage { OutgoingMessage(to: "", routingKey: queue, message: copy.fitting) }

    /// The message, addressed to the end of the queue that it came from.
    var requeue: OutgoingMessage { starts > 0 ? quarantined(starts: starts) : forOwnQueue }

    /// The message, republished to reset the broker's count of returns; for queues without a quarantine. A message that
    /// came through another exchange becomes a dead letter instead.
    var renewed: OutgoingMessage {
        var next = message
        // The broker would route copies by CC and BCC. The dead letter keeps the sender's CC under another name.
        if let copies = next.headers.removeValue(forKey: "CC") { next.headers["caramelo-cc"] = copies }
        for header in ["BCC", "x-delivery-count", "x-acquired-count"] { next.headers[header] = nil }
        next.keepUnpublished()
        next.isPersistent = true
        next.headers[FailureHeader.renewed] = .bool(true)
        _ = next.shedHeaders { $0.hasPrefix("caramelo-") }
        let exchange = isFromOurselves ? "" : Exchange.deadLetters
        return OutgoingMessage(to: exchange, routingKey: delivery.routingKey, message: next)
    }
}
