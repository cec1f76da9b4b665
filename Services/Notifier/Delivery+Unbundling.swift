import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Each mail gets a message of its own before it is sent.
///
/// A replica would hold up to 32 mails with each bundle, while other replicas idle. And if it gave the bundle back, the
/// mails that it had sent would be sent again. Lone events take the same way, so that the queue keeps its order.
extension Delivery {
    /// Marks the copy of a redelivered event. Another replica may have mailed it.
    private static let redeliveredHeader = "caramelo-redelivered"

    /// Whether it may share its message with other events.
    var mayBeBundled: Bool { !isFromOurselves && exchange == Exchange.eventBundles }

    /// The event alone, for the end of a queue.
    /// - Parameter target: nil for the queue that it came from.
    func unbundled(to target: String? = nil) -> OutgoingMessage {
        var message = forOwnQueue.message
        if isRedelivered { message.headers[Self.redeliveredHeader] = .bool(true) }
        // A queue rejects commands of the main exchange that it is not bound for, so the copy is our own message.
        if target != nil, exchange == Exchange.main { message.headers[FailureHeader.exchange] = .text("") }
        return OutgoingMessage(to: "", routingKey: target ?? queue, message: message)
    }

    /// The disposition for a mail that has not had its turn. It uses no attempt, and keeps ``mayHaveBeenSent``.
    var requeued: Disposition { isRedelivered ? .done([unbundled()]) : .requeue }

    /// Whether a replica had it before, and may have mailed it.
    var mayHaveBeenSent: Bool { isRedelivered || (isFromOurselves && message.headers[Self.redeliveredHeader] != nil) }
}
