import CarameloContract
import CarameloRuntime
import CarameloSMTP
import ServiceLifecycle

/// Sends the mail about a trip.
///
/// booking-intake publishes one message for each such mail, so the replicas need not agree on who sends it. Any other
/// event of a trip, as from the outbox or from release 1.0, also sends the mail unless the mail is known to be sent.
extension Notifications {
    /// While booking-intake has been unavailable for less than this, a trip's mail is retried. After that, each booking
    /// gets a separate mail.
    private static let maxTripOutage = Duration.seconds(30)

    /// - Returns: nil if the event needs a mail about its own booking instead.
    func mailTrip(of event: Notification, _ delivery: Delivery, by mailer: Mailer) async throws -> Disposition? {
        let events = event.events
        guard let key = event.tripKey, !event.isWholeTrip || events.count > 1 else { return nil }
        await lastMails.serializer.begin(key, at: event.occurredAt)
        defer { lastMails.serializer.end(key) }
        if events.allSatisfy({ mailedIDs.contains($0.id) }) { return .done() }
        if event.isWholeTrip, !events.contains(where: { needsCheck($0, delivery) }) {
            let trip = event.trip(events, others: OtherBookings(), checkedAt: event.occurredAt)
            return try await send(trip, of: delivery, by: mailer)
        }

        switch await cancelWhenGracefulShutdown({ await TripView.read(for: event, from: intake) }) {
        case .found(let view):
            return try await send(view, for: event, delivery, by: mailer)
        case .unavailable where Task.isShuttingDownGracefully:
            return delivery.requeued
        case .unavailable(let time) where time < Self.maxTripOutage && delivery.priority != .high:
            return .retryForDays("booking-intake does not return the trip")
        case .changed:
            return .retryForDays("the trip has changed while it was read")
        case .unavailable, .none:
            return event.tripMail.flatMap { events.count > 1 ? .done(delivery.split($0)) : nil }
        }
    }

    private func send(_ view: TripView, for event: Notification, _ delivery: Delivery, by mailer: Mailer) async throws
        -> Disposition?
    {
        let affected = view.members.filter { needsMail($0.member, for: event, delivery) }
        let parts = affected.compactMap { part(of: $0.member, $0.booking, for: event, delivery, at: view.queriedAt) }
        let partIDs = Set(parts.map(\.booking.requestID))
        // A replica may have sent an outdated mail about the other events, and crashed before the check after sending.
        if delivery.mayHaveBeenSent {
            let omitted = event.events.map(\.booking).filter { !partIDs.contains($0.requestID) }
            await followUps.checkNow(omitted, ofMail: event.id)
        }
        guard let first = parts.first else {
            if event.isRepetition { return nil }
            let reason =
                affected.isEmpty ? "the trip's mail is already sent or has failed" : "the new departure is in the past"
            return logAndAcknowledge(event.events, mail: "left out: " + reason)
        }
        let others = view.others(besides: partIDs)
        if parts.count == 1, others.upcoming.isEmpty {
            if first.booking.requestID == event.booking.requestID { return nil }
            return try await checkAndSend(first, of: delivery, by: mailer)
        }
        let trip = event.trip(parts, others: others, checkedAt: view.queriedAt)
        if !delivery.mayHaveBeenSent, parts.allSatisfy({ lastMails.covers($0, since: event.occurredAt) }) {
            if event.kind != .followUp { reports.add(trip, reason: nil) }
            return logAndAcknowledge(parts, mail: "left out: another mail already has the current state")
        }
        return try await send(trip, for: event.id, of: delivery, by: mailer)
    }

    /// Whether the mail is about this member.
    private func needsMail(_ member: TripMember, for event: Notification, _ delivery: Delivery) -> Bool {
        if event.kind == .resent { return true }
        guard let notice = member.notice else { return false }
        if event.kind == .followUp { return true }
        // booking-intake may not have stored this replica's latest reports yet.
        if mailedIDs.contains(notice.eventID) { return false }
        let repeatsFailure = delivery.isReplay || delivery.isRedelivered
        return member.state == .unmailed || (member.state == .failed && repeatsFailure)
    }

    /// The notification for one booking in the mail. The booking's mail report uses this notification's id.
    /// - Returns: nil if there is nothing to announce about the booking.
    private func part(
        of member: TripMember, _ current: BookingOutcome, for event: Notification, _ delivery: Delivery,
        at time: Timestamp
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
            let original = skippedDepartures.applied(to: part)
            guard let checked = original.checked(against: current, at: time) else { return nil }
            if !delivery.mayHaveBeenSent { recordSkippedDeparture(of: original, current: checked) }
            if checked.withoutPastDeparture() == nil { skippedDepartures.insert(original) }
            part = checked
        }
        part.id = id
        // Without `checkedAt`, an unchanged confirmation keeps version 0 of its calendar entry, which any later mail
        // replaces.
        if current.change != nil || current.status != .confirmed || event.kind == .followUp { part.checkedAt = time }
        return part.withoutPastDeparture()
    }
}
