import CarameloContract

extension Notification {
    /// Compares the notification with the booking's current state. If the notification is outdated, the result has the
    /// current values.
    /// - Parameters:
    ///   - current: the reply to `query.booking`.
    ///   - isInDoubt: whether the outdated mail may already have been sent.
    /// - Returns: nil if the mail must not be sent, for example because the address was erased.
    func checked(against current: BookingOutcome, at time: Timestamp, isInDoubt: Bool = false) -> Notification? {
        guard let address = current.email, !address.isEmpty else { return nil }
        var checked = self
        checked.checkedAt = time
        checked.booking.language = current.language ?? booking.language
        if kind == .welcome {
            checked.booking.passengerName = current.passengerName
            // A welcome mail gives thanks for the booking, so it must not follow the booking's cancellation.
            let isCancelled = current.status == .cancelled && !current.isReplaced
            return !isCancelled && address.lowercased() == email?.lowercased() ? checked : nil
        }
        var current = current.withKnownDestination
        current.language = checked.booking.language
        // A delayed mail about a lost seat must not deny the booking that has replaced it since.
        if booking.status == .cancelled { checked.booking.replacedBy = current.replacedBy }
        // No mail shows the phone number, so follow-ups must not carry it.
        current.phone = nil
        // Events that were queued or stored by release 0.3 or earlier lack the departure.
        if current.flightID == booking.flightID {
            checked.booking.departsAt = booking.departsAt ?? current.departsAt
            current.departsAt = current.departsAt ?? booking.departsAt
            // These fields can change without an event, and most events have no time zones.
            checked.booking.origin = current.origin
            checked.booking.arrivesAt = current.arrivesAt
            checked.booking.originTimeZone = current.originTimeZone
            checked.booking.destinationTimeZone = current.destinationTimeZone
        }
        return checked.booking.fingerprint == current.fingerprint ? checked : checked.updated(current, isInDoubt)
    }

    /// Removes a change of departure from the notification if the new departure is in the past.
    /// - Returns: nil if nothing else remains to be announced.
    func withoutDeparture(before now: Timestamp) -> Notification? {
        guard before.departsAt != nil, let departure = booking.departsAt, departure <= now else { return self }
        var rest = self
        rest.before.departsAt = nil
        return isConfirmation || rest.before != BookingChanged.Before() ? rest : nil
    }

    /// The notification with the booking's current values, and with a new id.
    private func updated(_ current: BookingOutcome, _ isInDoubt: Bool) -> Notification {
        var updated = self
        updated.isUpdated = true
        updated.booking = current
        // Keep the event's points: a resent booking has none if they belong to a former address.
        updated.booking.loyaltyPoints = booking.loyaltyPoints
        let hash = ContentHash(of: [Array(id.utf8), Array(String(current.fingerprint).utf8)])
        updated.id = "\(current.requestID).renewed.\(String(hash.bits, radix: 16))"
        if current.status == .confirmed {
            updated.before = formerValues(differingFrom: current)
            return updated
        }
        updated.before = BookingChanged.Before()
        if isRepetition { return updated }
        // The booking has been cancelled, so this becomes the cancellation mail. The id of the cancellation's event
        // prevents a second copy.
        updated.kind = .outcome
        if !isInDoubt { updated.id = current.eventID }
        return updated
    }

    /// The values that the passenger knew before this mail and that differ from the current values.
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
    /// A hash of all fields whose change makes a mail about this booking outdated.
    var fingerprint: UInt64 {
        var facts = [status.rawValue, "\(bookingNumber)", email ?? ""]
        if status == .confirmed { facts += [passengerName ?? "", flightID ?? "", departsAt?.description ?? ""] }
        return ContentHash(of: facts.map { Array($0.utf8) }).bits
    }

    /// The outcome without its destination, unless the destination is known to be registered. Internal events already
    /// have this form, but a reply to `query.booking` contains whatever destination was requested.
    var withKnownDestination: BookingOutcome {
        var outcome = self
        if !hasKnownFlight, reason != .unknownFlight { outcome.destination = nil }
        return outcome
    }

    /// Whether the booking's flight, if any, is known to be registered. Otherwise the flight id is untrusted input.
    var hasKnownFlight: Bool { status != .rejected || reason?.concernsKnownFlight == true }
}
