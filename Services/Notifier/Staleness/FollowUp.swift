import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// The work that remains after a mail was sent: to check that mail, or to correct it. notifier publishes this message
/// to itself.
///
/// The check before sending is not enough. The booking may change during sending, and another replica's mail about that
/// change may arrive first. If a mail is still current after it was sent, then the mail about any later change arrives
/// after it.
struct FollowUp: Codable, Sendable, Equatable {
    /// The routing key on the default exchange.
    static let routingKey = QueueName.urgentMails

    /// When the mail was sent.
    let sentAt: Timestamp
    let id: String
    /// The booking to correct, in its current state.
    let booking: BookingOutcome
    /// The outdated values that the mail has shown.
    var before = BookingChanged.Before()
    /// The bookings as the mail has shown them, if they have not been checked yet.
    var unchecked: [BookingOutcome]?

    private enum CodingKeys: String, CodingKey {
        case id, booking, before, unchecked
        case sentAt = "sent_at"
    }

    /// Compares the bookings in a sent mail with their current states.
    /// - Returns: nil if nothing remains to be done. Only the first outdated booking is corrected, because that mail
    ///   shows the whole trip.
    static func after(showing shown: [BookingOutcome], at sentAt: Timestamp, current: [Lookup]) -> FollowUp? {
        for (old, lookup) in zip(shown, current) {
            let id = "\(old.requestID).follow-up.\(sentAt.milliseconds)"
            if case .unavailable = lookup { return FollowUp(sentAt: sentAt, id: id, booking: old, unchecked: shown) }
            guard case .found(let booking) = lookup, booking.email?.lowercased() == old.email?.lowercased() else {
                continue
            }
            var sent = Notification.outcome(old)
            // If the booking was moved before its confirmation, the sent mail has already said so.
            sent.before = BookingChanged.Before()
            guard let new = sent.checked(against: booking, at: sentAt), new.isUpdated else { continue }
            return FollowUp(sentAt: sentAt, id: id, booking: new.booking, before: new.before)
        }
        return nil
    }

    var message: OutgoingMessage {
        var message = AMQPMessage(body: JSON.encode(self))
        (message.messageID, message.type, message.contentType) = (id, Self.routingKey, "application/json")
        (message.isPersistent, message.timestamp) = (true, Timestamp.now.unixSeconds)
        return OutgoingMessage(to: "", routingKey: Self.routingKey, message: message)
    }
}
