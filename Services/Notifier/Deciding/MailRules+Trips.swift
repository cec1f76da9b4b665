import CarameloContract

/// The rules for the mail about a trip.
///
/// booking-intake publishes one message for each such mail, so the replicas need not agree on who sends it. Any other
/// event of a trip, as from the outbox, also sends the mail unless the mail is known to be sent.
extension MailRules {
    func decide(_ event: Notification, trip result: TripView.Result, _ memory: inout MailMemory) -> MailDecision {
        switch result {
        case .found(let view) where view.describes(event): return compare(event, with: view, &memory)
        case .unavailable: return .wait
        case .forbidden: return Self.forbidden
        case .changed: return .retry("the trip has changed while it was read")
        case .found, .none:
            if let mail = event.tripMail, event.events.count > 1 { return .split(mail) }
            return decide(alone: event, &memory)
        }
    }

    private func compare(_ event: Notification, with view: TripView, _ memory: inout MailMemory) -> MailDecision {
        let affected = view.members.filter { needsMail($0.member, for: event, memory) }
        let parts = affected.compactMap { part(of: $0.member, $0.booking, for: event, &memory) }
        guard let first = parts.first else {
            if event.isRepetition { return decide(alone: event, &memory) }
            return affected.isEmpty ? .skip("the trip's mail is already sent or has failed") : Self.pastDeparture
        }
        let others = view.others(besides: Set(parts.map(\.booking.requestID)))
        if parts.count == 1, others.upcoming.isEmpty {
            let isOwn = first.booking.requestID == event.booking.requestID
            return isOwn ? decide(alone: event, &memory) : .readBooking(first)
        }
        let trip = event.trip(parts, others: others, checkedAt: now)
        let isCovered = !isInDoubt && parts.allSatisfy { memory.covers($0, since: event.occurredAt) }
        return isCovered ? .covered(trip) : .send(trip)
    }

    /// Whether the mail is about this member.
    private func needsMail(_ member: TripMember, for event: Notification, _ memory: MailMemory) -> Bool {
        if event.kind == .resent { return true }
        guard let notice = member.notice else { return false }
        if event.kind == .followUp { return true }
        // booking-intake may not have stored this replica's latest reports yet.
        if memory.hasSent(notice.eventID) { return false }
        return member.state == .unmailed || (member.state == .failed && repeatsFailure)
    }

    /// The notification for one booking in the mail. The booking's mail report uses this notification's id.
    /// - Returns: nil if there is nothing to announce about the booking.
    private func part(
        of member: TripMember, _ current: BookingOutcome, for event: Notification, _ memory: inout MailMemory
    ) -> Notification? {
        var part = member.notice.map { Notification($0, of: current, at: event.occurredAt) } ?? .outcome(current)
        let followsUpMailedMember = event.kind == .followUp && member.state == .mailed
        let id = event.kind == .resent || followsUpMailedMember ? event.id : part.id
        if event.kind == .resent {
            // A cancelled or rejected booking is resent together with the trip's other bookings that have the same
            // status.
            let endedWithSameStatus = current.status != .confirmed && current.status == event.booking.status
            guard current.requestID == event.booking.requestID || current.isUpcoming || endedWithSameStatus else {
                return nil
            }
            let booking = current.status == .confirmed ? current : part.booking
            part = Notification(id: id, kind: .resent, occurredAt: event.occurredAt, booking: booking)
        } else if case .change = part.kind {
            let original = memory.withKnownDeparture(part)
            guard let checked = updated(original, to: current, &memory) else { return nil }
            if checked.withoutDeparture(before: now) == nil { memory.skipDeparture(of: original) }
            part = checked
        }
        part.id = id
        // Without `checkedAt`, an unchanged confirmation keeps version 0 of its calendar entry, which any later mail
        // replaces.
        if current.change != nil || current.status != .confirmed || event.kind == .followUp { part.checkedAt = now }
        return part.withoutDeparture(before: now)
    }
}
