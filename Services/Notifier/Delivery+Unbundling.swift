import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Republishes each event of a bundle as a separate message before its mail is sent.
///
/// Otherwise one replica would hold up to 32 mails per bundle while other replicas are idle, and requeuing a bundle
/// would repeat the mails that were already sent. Single events from the same exchange are republished too, so that the
/// queue keeps its order.
extension Delivery {
    /// The header that marks the copy of a redelivered event, whose mail another replica may have sent.
    private static let redeliveredHeader = "caramelo-redelivered"

    /// Whether the event comes from the exchange for bundles, and so may share its message with other events.
    var mayBeBundled: Bool { !isFromDefaultExchange && exchange == Exchange.eventBundles }

    /// Returns the event as a separate message, to be published at the end of a queue.
    /// - Parameter target: the queue; nil for the queue that the event came from.
    func unbundled(to target: String? = nil) -> OutgoingMessage {
        var message = forOwnQueue.message
        if isRedelivered { message.headers[Self.redeliveredHeader] = .bool(true) }
        // A queue rejects a command from the main exchange unless the queue is bound for that command. So the copy is
        // marked as coming from the default exchange.
        if target != nil, exchange == Exchange.main { message.headers[FailureHeader.exchange] = .text("") }
        return OutgoingMessage(to: "", routingKey: target ?? queue, message: message)
    }

    /// Returns each event of a trip's mail as a separate message for this queue.
    func split(_ mail: TripMail) -> [OutgoingMessage] {
        mail.events.map { event in
            var message = unbundled().message
            (message.body, message.type, message.messageID) = (JSON.encode(event), event.event, event.eventID)
            message.headers[FailureHeader.routingKey] = .text(event.event)
            return OutgoingMessage(to: "", routingKey: queue, message: message)
        }
    }

    /// The disposition for a mail that has not been tried yet. It uses no attempt, and preserves ``mayHaveBeenSent``.
    var requeued: Disposition { isRedelivered ? .done([unbundled()]) : .requeue }

    /// Whether the event was delivered to a replica before, so that its mail may already have been sent.
    var mayHaveBeenSent: Bool {
        isRedelivered || (isFromDefaultExchange && message.headers[Self.redeliveredHeader] != nil)
    }
}
