import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// Builds the mail about a trip from the present state of its bookings, and sends it.
extension Notifications {
    /// - Parameter requestIDs: the members of which the mail has news.
    /// - Returns: nil if the event gets a mail about its booking alone.
    func send(
        _ view: TripView, newsOf requestIDs: [String], for event: Notification, _ delivery: Delivery, by mailer: Mailer
    ) async throws -> Disposition? {
        guard let key = event.tripKey, lastMails.turns.beginIfIdle(key) else {
            return retryQueues.postpone(delivery, for: .trip)
        }
        defer { lastMails.turns.end(key) }
        if mailed.contains(event.id) { return .done() }
        guard let bookings = await cancelWhenGracefulShutdown({ await view.bookings(from: intake) }) else {
            return wait(delivery, "the trip has changed while it was read, or booking-intake does not return it")
        }
        var members: [Notification] = []
        var rest = TripRest(hasPending: view.members.contains(where: \.isPending))
        rest.conflicts = FlightConflict.listed(view.members.compactMap(\.outOfOrder)) ?? []
        for (member, booking) in bookings {
            let hasNews = requestIDs.contains(member.requestID)
            if hasNews, let part = part(of: member, booking, for: event, delivery, at: view.askedAt) {
                members.append(part)
            } else if booking.isUpcoming {
                rest.upcoming.append(booking)
            }
        }
        guard !members.isEmpty, members.count + rest.upcoming.count > 1 else { return nil }
        let trip = event.trip(members, rest: rest, checkedAt: view.askedAt)
        let disposition: Disposition
        if !delivery.mayHaveBeenSent, members.allSatisfy({ lastMails.covers($0, since: event.occurredAt) }) {
            // The other events of the transaction wait for a report.
            if event.kind != .followUp { reports.add(trip, reason: nil) }
            disposition = done(trip, mail: "left out: another mail already has the current state")
        } else {
            disposition = try await send(trip, for: event.id, of: delivery, by: mailer)
            if mailed.contains(event.id) { await cancelWhenGracefulShutdown { await confirm(trip, view, event) } }
        }
        // Other replicas wait for these reports, so publish them before the event is acknowledged.
        await cancelWhenGracefulShutdown { await reports.publish() }
        return disposition
    }

    /// What the mail says of one booking. Its id is that of its report.
    /// - Returns: nil if there is no news.
    private func part(
        of member: TripMember, _ present: BookingOutcome, for event: Notification, _ delivery: Delivery,
        at time: Timestamp
    ) -> Notification? {
        var part = member.news.map { Notification($0, of: present, at: event.occurredAt) } ?? .outcome(present)
        let id = event.kind == .resent || (event.kind == .followUp && member.state == .mailed) ? event.id : part.id
        if event.kind == .resent {
            // A cancelled or rejected booking is resent with the bookings that ended with it.
            let hasEndedAlike = present.status != .confirmed && present.status == event.booking.status
            guard present.requestID == event.booking.requestID || present.isUpcoming || hasEndedAlike else {
                return nil
            }
            let booking = present.status == .confirmed ? present : part.booking
            part = Notification(id: id, kind: .resent, occurredAt: event.occurredAt, booking: booking)
        } else if case .change = part.kind {
            let original = skipped.applied(to: part)
            guard let checked = original.checked(against: present, at: time) else { return nil }
            if !delivery.mayHaveBeenSent { noteSkippedDeparture(of: original, present: checked) }
            part = checked
        }
        part.id = id
        // An unchanged confirmation keeps the first version of its calendar entry, which every later mail replaces.
        if present.change != nil || present.status != .confirmed || event.kind == .followUp { part.checkedAt = time }
        return part.withoutPastDeparture()
    }

    /// Makes the check after sending at once, with one query. A later check would take the next command for a change
    /// during the mail, and follow it up. If the trip has changed, ``FollowUps`` finds out how.
    private func confirm(_ trip: Notification, _ view: TripView, _ event: Notification) async {
        guard case .found(let present) = await intake.booking(view.booking.requestID, tripAt: event.tripTime),
            TripView(present, askedAt: .now)?.isUnchanged(since: view) == true
        else { return }
        lastMails.confirm(trip.bookings, ofMail: trip.id)
    }
}
