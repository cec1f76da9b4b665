import CarameloContract
import CarameloRuntime
import CarameloSMTP

// Quorum queues have no priorities before RabbitMQ 4, so each urgency has its own queues. Each queue has its own
// workers, and a mail's queue determines its priority for a connection.

extension QueueName {
    /// The queues of all mails except welcome mails.
    static let bookingMails = [notifierResends, notifierSettled, notifierChanged]
}

extension Notification {
    /// Whether the mail announces a cancellation or a change that the airline has caused.
    var isCausedByAirline: Bool {
        if case .change(let reason) = kind { reason.isCausedByAirline } else { booking.isCausedByAirline }
    }

    /// The queue in which the mail should wait; nil for the queue to which its event is routed.
    ///
    /// booking-intake sends events that the airline causes directly to the urgent queue, but older events may still wait
    /// in another. Resends must be moved out of the urgent queue, to which they are bound.
    var queue: String? {
        if kind == .welcome { return QueueName.notifierWelcomes }
        if kind == .resent { return QueueName.notifierChanged }
        return isCausedByAirline ? QueueName.notifierResends : nil
    }
}

extension Delivery {
    var priority: MailPriority {
        switch queue {
        case QueueName.notifierResends: .high
        case QueueName.notifierWelcomes: .low
        default: .normal
        }
    }
}
