import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Republishes each event of a bundle as a separate message before its mail is sent.
///
/// Otherwise one replica would hold up to 32 mails per bundle while other replicas are idle, and requeuing a bundle
/// would repeat the mails that were already sent. Single events from the same exchange are republished too, so that the
/// queue keeps its order.
extension Delivery {
    /// The header that marks the copy of an event whose mail may have been sent.
    private static let redeliveredHeader = "caramelo-redelivered"

    /// Whether the event comes from the exchange for bundles, and so may share its message with other events.
    var mayBeBundled: Bool { !isFromDefaultExchange && exchange == Exchange.eventBundles }

    /// Returns the event as a separate message, to be published at the end of a queue.
    /// - Parameter target: the queue; nil for the queue that the event came from.
    func unbundled(to target: String? = nil) -> OutgoingMessage {
        var message = forOwnQueue.message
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

    /// Whether a replica may already have sent the event's mail.
    var mayHaveBeenSent: Bool { isRedelivered || isQuarantined || isMarked }

    private var isMarked: Bool { isFromDefaultExchange && message.headers[Self.redeliveredHeader] != nil }

    /// Changes a disposition so that the event's copies have ``mayHaveBeenSent``. The runtime's own copies keep that
    /// mark but cannot add it, so the first retry is replaced by a marked copy.
    func markingDoubt(in disposition: Disposition) -> Disposition {
        func marked(_ copy: OutgoingMessage) -> OutgoingMessage {
            var message = copy.message
            message.headers[Self.redeliveredHeader] = .bool(true)
            return OutgoingMessage(to: copy.exchange, routingKey: copy.routingKey, message: message)
        }
        return switch disposition {
        case _ where isMarked: disposition
        case .done(let copies, _): .done(copies.map(marked))
        case .retry, .retryForDays, .requeue, .setAside: isReplay ? disposition : .done([marked(unbundled())])
        case .deadLetter, .stored: disposition
        }
    }
}
