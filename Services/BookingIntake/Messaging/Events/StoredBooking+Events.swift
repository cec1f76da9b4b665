import CarameloContract
import CarameloRuntime

/// The events that are published about a booking.
extension StoredBooking {
    /// `booking.accepted`, to which pricing responds with `booking.priced`.
    var accepted: BookingAccepted {
        BookingAccepted(
            requestID: requestID, bookingNumber: number, occurredAt: acceptedAt, destination: destination ?? "",
            hasPet: hasPet ?? false, hasPromotion: hasPromotion ?? false, baseFare: baseFare ?? 0, tax: tax ?? 0,
            petTax: petTax ?? 0
        ).inEpoch(acceptedEpoch)
    }

    /// The events of all outcomes so far, and those that accompany a confirmation.
    func events(causedBy cause: Delivery?) -> [OutgoingMessage] {
        if isRecord { return outcomes.suffix(1).map { .event($0.recorded.inEpoch($0.epoch), causedBy: cause) } }
        return outcomes.flatMap { events(of: $0, causedBy: cause) } + companions(causedBy: cause)
    }

    /// The events that accompany its confirmation.
    func companions(causedBy cause: Delivery?) -> [OutgoingMessage] {
        var messages: [OutgoingMessage] = []
        if let registration {
            messages.append(.event(registration.inEpoch(settledEpoch), to: Exchange.customerEvents, causedBy: cause))
        }
        if let award { messages.append(.event(award.inEpoch(settledEpoch), causedBy: cause, isForUs: false)) }
        return messages
    }

    /// The events of the latest outcome alone.
    func latestEvents(causedBy cause: Delivery) -> [OutgoingMessage] {
        if isRecord { return events(causedBy: cause) }
        return outcomes.suffix(1).flatMap { events(of: $0, causedBy: cause) }
    }

    /// One message for all listeners and our own services, and a copy for the booking's publisher.
    func events(of outcome: BookingOutcome, causedBy cause: Delivery?) -> [OutgoingMessage] {
        let isUrgent = outcome.isCausedByAirline
        let event = OutgoingMessage.event(
            outcome, to: Exchange.bookingNotifications, causedBy: cause, isForUs: !isUrgent,
            eventForUs: copyForServices(of: outcome))
        return [event, event.copy(forPublisher: publisher ?? "unknown", outcome.status.rawValue)]
            + (isUrgent ? event.urgentCopies(along: RouteTable.routes.bookingCancelled.route) : [])
    }

    /// The outcome for our own services; nil if they get the public event.
    private func copyForServices(of outcome: BookingOutcome) -> BookingOutcome? {
        guard !hasKnownDestination || isUnmailed || outcome.reason == .group || outcome.reason == .flightCancelled
        else { return nil }
        var copy = (hasKnownDestination ? outcome : outcome.withoutDestination).forServices
        // notifier sends no mail without an address.
        if isUnmailed { copy.email = nil }
        return copy
    }

    /// `customer.registered`, if this is the first confirmed booking of the address.
    private var registration: CustomerRegistered? {
        guard firstBooking == true, let email = confirmedAs?.email ?? email,
            let passengerName = confirmedAs?.passengerName ?? passengerName, let settledAt
        else { return nil }
        var event = CustomerRegistered(
            requestID: requestID, bookingNumber: number, occurredAt: settledAt, email: email,
            passengerName: passengerName)
        event.language = if let confirmedAs { confirmedAs.language } else { language }
        return event
    }

    /// `loyalty.awarded`, if the booking earned points.
    private var award: LoyaltyAwarded? {
        guard let loyaltyPoints, loyaltyPoints > 0, let email = confirmedAs?.email ?? email, let settledAt else {
            return nil
        }
        return LoyaltyAwarded(
            requestID: requestID, bookingNumber: number, occurredAt: settledAt, email: email, points: loyaltyPoints)
    }
}
