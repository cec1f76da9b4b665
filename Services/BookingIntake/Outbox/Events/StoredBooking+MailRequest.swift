import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension StoredBooking {
    /// The message that makes notifier mail the booking's current state; nil if the booking has no address.
    /// - Parameter command: the `booking.resend`, as the inbox has stored it.
    func mailRequest(causedBy command: Delivery) -> OutgoingMessage? {
        guard booking.email != nil, var outcome = latest else { return nil }
        // The points belong to the address under which the booking was confirmed, so a new address is not told of them.
        if let first = decision?.details, first.email?.lowercased() != booking.email?.lowercased() {
            outcome.loyaltyPoints = nil
        }
        outcome.setZones(zones)
        let request = MailRequest(
            id: mailID(of: command), booking: hasKnownDestination ? outcome : outcome.withoutDestination)
        return .between(services: RoutingKey.mailRequested, request, causedBy: command)
    }

    /// The id by which notifier deduplicates the mail. It is the same for every delivery of a command, and for a
    /// command that is repeated with its `message_id`, or without one with its `correlation_id`.
    private func mailID(of command: Delivery) -> String {
        let message = command.message
        let substitute = command.hasOwnID ? nil : command.cloudEventID ?? MessageID.ifSet(message.correlationID)
        let id = substitute ?? message.messageID ?? ""
        return String(ContentHash(of: [id, booking.requestID].map { Array($0.utf8) }).bits, radix: 16)
    }
}
