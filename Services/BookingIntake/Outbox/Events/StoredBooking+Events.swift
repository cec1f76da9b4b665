import CarameloContract
import CarameloRuntime

/// The events that are published about a booking.
extension StoredBooking {
    /// `booking.accepted`, to which pricing responds with `booking.priced`.
    var accepted: BookingAccepted {
        var event = BookingAccepted(
            requestID: booking.requestID, bookingNumber: booking.number, occurredAt: request.acceptedAt,
            destination: booking.destination ?? "", hasPet: booking.hasPet ?? false,
            hasPromotion: booking.hasPromotion ?? false, baseFare: booking.fare?.baseFare ?? 0,
            tax: booking.fare?.tax ?? 0, petTax: booking.fare?.petTax ?? 0
        )
        event.discount = booking.fare?.specialDiscount
        event.currency = currency
        return event.inEpoch(request.epoch)
    }

    /// The events of all outcomes so far, including the events that accompany a confirmation.
    /// - Parameter mails: the caller also publishes these mails.
    func events(causedBy cause: Delivery?, mails: TripMails = TripMails()) -> [OutgoingMessage] {
        if booking.isRecord { return outcomes.suffix(1).map { .event($0.recorded.inEpoch($0.epoch), causedBy: cause) } }
        return outcomes.flatMap { events(of: $0, causedBy: cause, mails: mails) } + accompanyingEvents(causedBy: cause)
    }

    /// `customer.registered` and `loyalty.awarded`, if they apply to the confirmation.
    func accompanyingEvents(causedBy cause: Delivery?) -> [OutgoingMessage] {
        var messages: [OutgoingMessage] = []
        if let registration {
            messages.append(.event(registration.inEpoch(decision?.epoch), to: Exchange.customerEvents, causedBy: cause))
        }
        if let award {
            messages.append(.event(award.inEpoch(decision?.epoch), causedBy: cause, isConsumedInternally: false))
        }
        return messages
    }

    /// The events of the latest outcome alone.
    func latestEvents(causedBy cause: Delivery, mails: TripMails) -> [OutgoingMessage] {
        if booking.isRecord { return events(causedBy: cause) }
        return outcomes.suffix(1).flatMap { events(of: $0, causedBy: cause, mails: mails) }
    }

    /// The messages for one outcome: the public event, a copy for the booking's publisher, and any urgent copies.
    func events(of outcome: BookingOutcome, causedBy cause: Delivery?, mails: TripMails = TripMails())
        -> [OutgoingMessage]
    {
        let isUrgent = outcome.isCausedByAirline
        let needsMail = !mails.announces(outcome)
        let event = OutgoingMessage.event(
            outcome, to: Exchange.bookingNotifications, causedBy: cause, isConsumedInternally: !isUrgent,
            internalEvent: copyForServices(of: outcome, isInTripMail: !needsMail))
        return [event, event.copy(forPublisher: booking.publisher ?? "unknown", outcome.status.rawValue)]
            + (isUrgent
                ? event.urgentCopies(along: RouteTable.routes.bookingCancelled.route, needsMail: needsMail) : [])
    }

    /// The variant of the outcome for Caramelo's own services; nil if they receive the public event.
    func copyForServices(of outcome: BookingOutcome, isInTripMail: Bool = false) -> BookingOutcome? {
        let isUnmailed = isInTripMail || decision?.isUnmailed == true
        guard !hasKnownDestination || isUnmailed || zones != nil else { return nil }
        var copy = hasKnownDestination ? outcome : outcome.withoutDestination
        // notifier sends no mail without an address.
        if isUnmailed { copy.email = nil }
        if isInTripMail { copy.isInTripMail = true }
        // With the time zones, notifier can send a new confirmation without querying the booking.
        copy.setZones(zones)
        return copy
    }

    /// The replies to the booking's request. They contain the first outcome, so a sender gets the confirmation even if
    /// a requested cancellation followed at once.
    func replies(to addresses: [ReplyAddress]?, causedBy delivery: Delivery) -> [Reply] {
        guard let addresses else { return [] }
        let body = outcomes.first.map(JSON.encode) ?? JSON.encode(reply)
        return addresses.map { $0.reply(type: "booking.request.answer", body: body, causedBy: delivery) }
    }

    /// `customer.registered`, if this is the first confirmed booking of the address.
    private var registration: CustomerRegistered? {
        guard let decision, decision.isFirstBooking == true else { return nil }
        let details = originalDetails
        guard let email = details.email, let name = details.passengerName else { return nil }
        var event = CustomerRegistered(
            requestID: booking.requestID, bookingNumber: booking.number, occurredAt: decision.at, email: email,
            passengerName: name)
        event.language = details.language
        return event
    }

    /// `loyalty.awarded`, if the booking earned points.
    private var award: LoyaltyAwarded? {
        guard let decision, let points = decision.loyaltyPoints, points > 0, let email = originalDetails.email
        else { return nil }
        return LoyaltyAwarded(
            requestID: booking.requestID, bookingNumber: booking.number, occurredAt: decision.at, email: email,
            points: points)
    }
}
