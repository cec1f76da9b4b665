import CarameloContract

extension Notification {
    /// The notification as it is true now: itself, or renewed with the booking's present values.
    /// - Parameters:
    ///   - present: the reply to `query.booking`.
    ///   - isInDoubt: whether the outdated mail may have been sent.
    /// - Returns: nil if nobody is to get it any more.
    func checked(against current: BookingOutcome, at time: Timestamp, isInDoubt: Bool = false) -> Notification? {
        guard let address = current.email, !address.isEmpty else { return nil }
        var checked = self
        checked.checkedAt = time
        checked.booking.language = current.language ?? booking.language
        if kind == .welcome {
            checked.booking.passengerName = current.passengerName
            // Thanks for a booking must not follow the news that it is cancelled.
            let isCancelled = current.status == .cancelled && !current.isReplaced
            return !isCancelled && address.lowercased() == email?.lowercased() ? checked : nil
        }
        var current = current.withKnownDestination
        current.language = checked.booking.language
        // No mail shows the phone number, so follow-ups must not carry it.
        current.phone = nil
        // Events that 0.3 or earlier has queued or stored lack the departure.
        if current.flightID == booking.flightID {
            checked.booking.departsAt = booking.departsAt ?? current.departsAt
            current.departsAt = current.departsAt ?? booking.departsAt
            // booking-intake 0.5 replies without time zones.
            if current.origin == booking.origin {
                current.originTimeZone = current.originTimeZone ?? booking.originTimeZone
            }
            current.destinationTimeZone = current.destinationTimeZone ?? booking.destinationTimeZone
            // These change without an event, and most events have no time zones.
            checked.booking.origin = current.origin
            checked.booking.arrivesAt = current.arrivesAt
            checked.booking.originTimeZone = current.originTimeZone
            checked.booking.destinationTimeZone = current.destinationTimeZone
        }
        return checked.booking.fingerprint == current.fingerprint ? checked : checked.updated(current, isInDoubt)
    }

    /// The notification without the news of another departure, if that departure is in the past.
    /// - Returns: nil if it has no other news.
    func withoutPastDeparture() -> Notification? {
        guard before.departsAt != nil, let departure = booking.departsAt, departure <= .now else { return self }
        var rest = self
        rest.before.departsAt = nil
        return isConfirmation || rest.before != BookingChanged.Before() ? rest : nil
    }

    private func updated(_ current: BookingOutcome, _ isInDoubt: Bool) -> Notification {
        var updated = self
        updated.isUpdated = true
        updated.booking = current
        // A resent booking has no points if they belong to a former address.
        updated.booking.loyaltyPoints = booking.loyaltyPoints
        let hash = ContentHash(of: [Array(id.utf8), Array(String(current.fingerprint).utf8)])
        updated.id = "\(current.requestID).renewed.\(String(hash.bits, radix: 16))"
        if current.status == .confirmed {
            updated.before = formerValues(differingFrom: current)
            return updated
        }
        updated.before = BookingChanged.Before()
        if isRepetition { return updated }
        // It is now the mail of the cancellation, which is sent once.
        updated.kind = .outcome
        if !isInDoubt { updated.id = current.eventID }
        return updated
    }

    /// What the passenger knew before this mail, where that is no longer so.
    private func formerValues(differingFrom current: BookingOutcome) -> BookingChanged.Before {
        func former<Value: Equatable>(_ known: Value?, now: Value?) -> Value? { known == now ? nil : known }
        var values = BookingChanged.Before()
        values.passengerName = former(before.passengerName ?? booking.passengerName, now: current.passengerName)
        values.email = before.email ?? former(booking.email, now: current.email)
        // An empty id stands for no flight.
        values.flightID = former(before.flightID ?? booking.flightID ?? "", now: current.flightID ?? "")
        values.departsAt = former(before.departsAt ?? booking.departsAt, now: current.departsAt)
        return values
    }
}

extension BookingOutcome {
    /// A hash of all that can make a mail about this booking untrue.
    var fingerprint: UInt64 {
        var facts = [status.rawValue, "\(bookingNumber)", email ?? ""]
        if status == .confirmed { facts += [passengerName ?? "", flightID ?? "", departsAt?.description ?? ""] }
        return ContentHash(of: facts.map { Array($0.utf8) }).bits
    }

    /// The outcome without a destination that may not be registered. Events for our services come like that, but
    /// replies to `query.booking` have whatever was requested.
    var withKnownDestination: BookingOutcome {
        var outcome = self
        if !hasKnownFlight, reason != .unknownFlight { outcome.destination = nil }
        return outcome
    }

    /// Whether its flight, if it has one, is certainly registered. Otherwise the id is anybody's text.
    var hasKnownFlight: Bool { status != .rejected || (refusal != nil && refusal != .unknownFlight) }

    /// The reason, if it concerns the flight or the price.
    var refusal: SaleRefusal? { rawReason.flatMap(SaleRefusal.init).flatMap { $0.rejectsBookings ? $0 : nil } }
}
