import CarameloContract

/// Builds the contract's ``BookingOutcome`` values from a stored booking.
extension StoredBooking {
    /// The confirmation or rejection, then the cancellation if there is one. Empty while the booking is pending.
    var outcomes: [BookingOutcome] {
        switch booking.status {
        case .pending: return []
        case .rejected: return [rejection]
        case .confirmed: return [confirmation]
        case .cancelled:
            let confirmation = confirmation
            var cancelled = current.cancelled(at: cancellation?.at ?? confirmation.occurredAt)
            cancelled.reason = booking.reason
            // A booking that has lost its seat is replaced after its cancellation, whose event must not change.
            if booking.reason == .exchanged { cancelled.replacedBy = booking.replacedBy }
            cancelled.departsAt = cancellation?.departure
            cancelled.setRoute(cancellation?.schedule)
            return [confirmation, cancelled.inEpoch(cancellation?.epoch)]
        }
    }

    /// The confirmation, with all later changes applied.
    var current: BookingOutcome {
        var outcome = confirmation
        outcome.set(PassengerField.published, from: booking.details)
        outcome.departsAt = booking.departsAt
        outcome.setRoute(booking.schedule)
        return outcome
    }

    /// The latest outcome, with the current schedule and the number of the latest change; nil while pending.
    var latest: BookingOutcome? {
        guard var outcome = booking.status == .confirmed ? current : outcomes.last else { return nil }
        if booking.status == .cancelled {
            outcome.departsAt = booking.departsAt
            outcome.setRoute(booking.schedule)
        }
        outcome.replacedBy = booking.replacedBy
        outcome.change = latestChange
        return outcome
    }

    /// The reply to a query for the booking, or to a duplicate of its request. Only replies contain the unpublished
    /// fields.
    var reply: BookingStatus {
        guard var outcome = latest else { return .pending(requestID: booking.requestID, bookingNumber: booking.number) }
        outcome.set(PassengerField.all.filter { !$0.isPublished }, from: booking.details)
        outcome.setZones(zones)
        return .decided(outcome)
    }

    /// The passenger's details at the time of the decision. If that e-mail address has been erased, the current address
    /// is used instead.
    var originalDetails: PassengerDetails {
        guard var details = decision?.details else { return booking.details }
        details.email = details.email ?? booking.email
        return details
    }

    /// The time of the transaction to which the latest outcome is attributed. Members that were requested together may
    /// be priced and confirmed separately, so a confirmation is attributed to the request's transaction. The same
    /// applies to a rejection, and to a cancellation that arrived while the booking was pending.
    var outcomeTransaction: Timestamp {
        guard let cancellation, !booking.cancelRequested else { return request.acceptedAt }
        return cancellation.at
    }

    private var confirmation: BookingOutcome {
        var outcome = commonFields(.confirmed)
        outcome.baseFare = booking.fare?.baseFare
        outcome.discount = decision?.discount
        outcome.tax = booking.fare?.tax
        outcome.petTax = booking.fare?.petTax
        outcome.totalPrice = decision?.totalPrice
        outcome.currency = currency
        outcome.loyaltyPoints = decision?.loyaltyPoints
        outcome.firstBooking = decision?.isFirstBooking
        if booking.publisher != nil { outcome.departsAt = booking.confirmedDeparture }
        outcome.setRoute(decision?.schedule)
        outcome.movedFrom = decision?.movedFrom
        if let held = decision?.heldDeparture, held != booking.confirmedDeparture { outcome.heldDepartsAt = held }
        return outcome
    }

    private var rejection: BookingOutcome {
        var outcome = commonFields(.rejected)
        outcome.reason = booking.reason
        outcome.currentTotal = decision?.currentTotal
        outcome.problems = request.problems.flatMap(StoredProblems.read)
        // An unusable address is stored so that an erasure finds it, but is omitted like any other invalid value.
        if outcome.problems?.contains(.unusableAddress) == true { outcome.email = nil }
        return outcome
    }

    private func commonFields(_ status: BookingOutcome.Status) -> BookingOutcome {
        var outcome = BookingOutcome(
            status: status, requestID: booking.requestID, bookingNumber: booking.number,
            occurredAt: decision?.at ?? request.acceptedAt)
        outcome.set(PassengerField.published, from: originalDetails)
        outcome.passengerAge = booking.passengerAge
        outcome.destination = booking.destination
        outcome.hasPet = booking.hasPet
        outcome.hasPromotion = booking.hasPromotion
        outcome.publisher = booking.publisher
        outcome.groupID = booking.groupID
        outcome.replaces = booking.replaces
        // The outcomes of release 0.1 had no flight.
        if booking.publisher == nil { outcome.flightID = nil }
        return outcome.inEpoch(decision?.epoch)
    }
}

extension Booking.Status {
    /// The status as lists and group replies show it.
    var line: BookingLine.Status {
        switch self {
        case .pending: .pending
        case .confirmed: .confirmed
        case .rejected: .rejected
        case .cancelled: .cancelled
        }
    }
}

extension BookingOutcome {
    /// The outcome that Caramelo's own services receive if the destination is not registered. Otherwise stats would
    /// keep statistics under an arbitrary name that a user has typed, and notifier would put that name in a mail.
    var withoutDestination: BookingOutcome {
        var outcome = self
        outcome.destination = nil
        return outcome
    }
}
