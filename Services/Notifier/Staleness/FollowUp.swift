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
    static let routingKey = QueueName.notifierResends

    /// When the mail was sent.
    let sentAt: Timestamp
    let id: String
    /// The booking to correct, in its current state.
    let booking: BookingOutcome
    /// The outdated values that the mail has shown.
    var before = BookingChanged.Before()
    /// The bookings as the mail has shown them, if they have not been checked yet.
    var unchecked: [BookingOutcome]?
    /// The other outdated bookings, as the mail has shown them. A correction is about the latest transaction of
    /// ``booking``, so those that it does not include are checked again afterwards.
    var further: [BookingOutcome]?

    private enum CodingKeys: String, CodingKey {
        case id, booking, before, unchecked, further
        case sentAt = "sent_at"
    }

    /// Compares the bookings in a sent mail with their current states.
    /// - Returns: nil if nothing remains to be done.
    static func after(showing shown: [BookingOutcome], at sentAt: Timestamp, current: [Lookup]) -> FollowUp? {
        var outdated: [(old: BookingOutcome, new: Notification)] = []
        for (old, lookup) in zip(shown, current) {
            if case .unavailable = lookup { return checking(shown, sentAt: sentAt) }
            guard case .found(let booking) = lookup, booking.email?.lowercased() == old.email?.lowercased() else {
                continue
            }
            var sent = Notification.outcome(old)
            // If the booking was moved before its confirmation, the sent mail has already said so.
            sent.before = BookingChanged.Before()
            if let new = sent.checked(against: booking, at: sentAt), new.isUpdated { outdated.append((old, new)) }
        }
        guard let first = outdated.first?.new else { return nil }
        return FollowUp(
            sentAt: sentAt, id: id(of: first.booking, sentAt), booking: first.booking, before: first.before,
            further: outdated.count > 1 ? outdated.dropFirst().map(\.old) : nil)
    }

    /// The later check of the bookings in a sent mail; nil if there are none.
    static func checking(_ shown: [BookingOutcome], sentAt: Timestamp) -> FollowUp? {
        shown.first.map { FollowUp(sentAt: sentAt, id: id(of: $0, sentAt), booking: $0, unchecked: shown) }
    }

    private static func id(of booking: BookingOutcome, _ sentAt: Timestamp) -> String {
        "\(booking.requestID).follow-up.\(sentAt.milliseconds)"
    }

    var message: OutgoingMessage {
        var message = AMQPMessage(body: JSON.encode(self))
        (message.messageID, message.type, message.contentType) = (id, Self.routingKey, "application/json")
        (message.isPersistent, message.timestamp) = (true, Timestamp.now.unixSeconds)
        return OutgoingMessage(to: "", routingKey: Self.routingKey, message: message)
    }
}
