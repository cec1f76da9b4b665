import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// Builds the mail about a trip from the present state of its bookings, and sends it.
extension Notifications {
    /// - Parameter requestIDs: the members of which the mail has news.
    /// - Returns: nil if the event gets a mail about its booking alone.
    func send(
        _ view: TripView, about requestIDs: [String], for event: Notification, _ delivery: Delivery, by mailer: Mailer
    ) async throws -> Disposition? {
        guard let key = event.tripKey, lastMails.serializer.beginIfIdle(key) else {
            return retryQueues.postpone(delivery, for: .trip)
        }
        defer { lastMails.serializer.end(key) }
        if mailedIDs.contains(event.id) { return .done() }
        guard let bookings = await cancelWhenGracefulShutdown({ await view.bookings(from: intake) }) else {
            return wait(delivery, "the trip has changed while it was read, or booking-intake does not return it")
        }
        var members: [Notification] = []
        var others = OtherBookings(hasPending: view.members.contains(where: \.isPending))
        others.conflicts = FlightConflict.listed(view.members.compactMap(\.outOfOrder)) ?? []
        for (member, booking) in bookings {
            let isAffected = requestIDs.contains(member.requestID)
            if isAffected, let part = part(of: member, booking, for: event, delivery, at: view.queriedAt) {
                members.append(part)
            } else if booking.isUpcoming {
                others.upcoming.append(booking)
            }
        }
        guard !members.isEmpty, members.count + others.upcoming.count > 1 else { return nil }
        let trip = event.trip(members, others: others, checkedAt: view.queriedAt)
        let disposition: Disposition
        if !delivery.mayHaveBeenSent, members.allSatisfy({ lastMails.covers($0, since: event.occurredAt) }) {
            // The other events of the transaction wait for a report.
            if event.kind != .followUp { reports.add(trip, reason: nil) }
            disposition = logAndAcknowledge(trip, mail: "left out: another mail already has the current state")
        } else {
            disposition = try await send(trip, for: event.id, of: delivery, by: mailer)
            if mailedIDs.contains(event.id) {
                await cancelWhenGracefulShutdown { await checkAfterSending(trip, view, event) }
            }
        }
        // Other replicas wait for these reports, so publish them before the event is acknowledged.
        await cancelWhenGracefulShutdown { await reports.publish() }
        return disposition
    }

    /// What the mail says of one booking. Its id is that of its report.
    /// - Returns: nil if there is no news.
    private func part(
        of member: TripMember, _ current: BookingOutcome, for event: Notification, _ delivery: Delivery,
        at time: Timestamp
    ) -> Notification? {
        var part = member.news.map { Notification($0, of: current, at: event.occurredAt) } ?? .outcome(current)
        let followsUpMailedMember = event.kind == .followUp && member.state == .mailed
        let id = event.kind == .resent || followsUpMailedMember ? event.id : part.id
        if event.kind == .resent {
            // A cancelled or rejected booking is resent with the bookings that ended with it.
            let hasEndedAlike = current.status != .confirmed && current.status == event.booking.status
            guard current.requestID == event.booking.requestID || current.isUpcoming || hasEndedAlike else {
                return nil
            }
            let booking = current.status == .confirmed ? current : part.booking
            part = Notification(id: id, kind: .resent, occurredAt: event.occurredAt, booking: booking)
        } else if case .change = part.kind {
            let original = skippedDepartures.applied(to: part)
            guard let checked = original.checked(against: current, at: time) else { return nil }
            if !delivery.mayHaveBeenSent { recordSkippedDeparture(of: original, current: checked) }
            part = checked
        }
        part.id = id
        // An unchanged confirmation keeps the first version of its calendar entry, which every later mail replaces.
        if current.change != nil || current.status != .confirmed || event.kind == .followUp { part.checkedAt = time }
        return part.withoutPastDeparture()
    }

    /// Makes the check after sending at once, with one query. A later check would take the next command for a change
    /// during the mail, and follow it up. If the trip has changed, ``FollowUps`` finds out how.
    private func checkAfterSending(_ trip: Notification, _ view: TripView, _ event: Notification) async {
        guard case .found(let current) = await intake.booking(view.booking.requestID, tripAt: event.tripTime),
            TripView(current, queriedAt: .now)?.isUnchanged(since: view) == true
        else { return }
        lastMails.completeCheck(trip.bookings, ofMail: trip.id)
    }
}
