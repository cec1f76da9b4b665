import CarameloContract

/// The outcomes of a booking, as the contract describes them.
extension StoredBooking {
    /// The confirmation or rejection, then the cancellation if there is one. Empty while the booking is pending.
    var outcomes: [BookingOutcome] {
        guard let settledAt else { return [] }
        switch status {
        case .pending: return []
        case .rejected: return [rejection(at: settledAt)]
        case .confirmed: return [confirmation(at: settledAt)]
        case .cancelled:
            var cancellation = current.cancelled(at: cancelledAt ?? settledAt).inEpoch(cancelledEpoch)
            cancellation.rawReason = reason
            cancellation.departsAt = cancelledDeparture
            cancellation.setRoute(cancelledSchedule)
            cancellation.phone = nil
            return [confirmation(at: settledAt), cancellation]
        }
    }

    /// The confirmation, with all later changes applied.
    var current: BookingOutcome {
        var outcome = confirmation(at: settledAt ?? acceptedAt)
        outcome.passengerName = passengerName
        outcome.email = email
        outcome.flightID = flightID
        outcome.departsAt = departsAt
        outcome.setRoute(schedule)
        outcome.language = language
        outcome.phone = phone
        return outcome
    }

    /// The reply to a query for the booking, or to a duplicate of its request.
    var reply: BookingStatus {
        guard var outcome = status == .confirmed ? current : outcomes.last else {
            return .pending(requestID: requestID, bookingNumber: number)
        }
        if status == .cancelled {
            outcome.departsAt = departsAt
            outcome.setRoute(schedule)
        }
        outcome.phone = phone
        outcome.change = latestChange
        return .decided(outcome)
    }

    private func confirmation(at time: Timestamp) -> BookingOutcome {
        var outcome = commonFields(.confirmed, at: time)
        outcome.baseFare = baseFare
        outcome.discount = discount
        outcome.tax = tax
        outcome.petTax = petTax
        outcome.totalPrice = totalPrice
        outcome.currency = Contract.currency
        outcome.loyaltyPoints = loyaltyPoints
        outcome.firstBooking = firstBooking
        if publisher != nil { outcome.departsAt = confirmedDeparture }
        outcome.setRoute(confirmedSchedule)
        outcome.movedFrom = movedFrom
        if heldDeparture != confirmedDeparture { outcome.heldDepartsAt = heldDeparture }
        if let confirmedAs {
            outcome.language = confirmedAs.language
            outcome.passengerName = confirmedAs.passengerName
            // The first address may be erased.
            outcome.email = confirmedAs.email ?? email
            outcome.flightID = confirmedAs.flightID
        }
        return outcome
    }

    private func rejection(at time: Timestamp) -> BookingOutcome {
        var outcome = commonFields(.rejected, at: time)
        outcome.rawReason = reason
        outcome.currentTotal = currentTotal
        outcome.problems = problems.flatMap(StoredProblems.read)
        return outcome
    }

    private func commonFields(_ status: BookingOutcome.Status, at time: Timestamp) -> BookingOutcome {
        var outcome = BookingOutcome(status: status, requestID: requestID, bookingNumber: number, occurredAt: time)
        outcome.passengerName = passengerName
        outcome.passengerAge = passengerAge
        outcome.email = email
        outcome.destination = destination
        outcome.hasPet = hasPet
        outcome.hasPromotion = hasPromotion
        outcome.language = language
        if let publisher {
            outcome.publisher = publisher
            outcome.flightID = flightID
            outcome.groupID = groupID
        }
        return outcome.inEpoch(settledEpoch)
    }
}

extension StoredBooking.Status {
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
    /// What our own services get if the destination is not registered. Otherwise stats would keep statistics under
    /// any name that somebody typed, and notifier would mail that name.
    var withoutDestination: BookingOutcome {
        var outcome = self
        outcome.destination = nil
        return outcome
    }
}
