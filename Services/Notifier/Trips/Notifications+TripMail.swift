import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// Builds the mail about a trip from the current state of its bookings, and sends it.
extension Notifications {
    /// - Parameter requestIDs: the members that the mail is about.
    /// - Returns: nil if the event needs a mail about its own booking instead.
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
            // Report the mail although it is skipped, because the transaction's other events wait for a report.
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
            part = checked
        }
        part.id = id
        // Without `checkedAt`, an unchanged confirmation keeps version 0 of its calendar entry, which any later mail
        // replaces.
        if current.change != nil || current.status != .confirmed || event.kind == .followUp { part.checkedAt = time }
        return part.withoutPastDeparture()
    }

    /// Performs the check after sending immediately, with one query for the whole trip. A later check would mistake the
    /// next command for a change during sending, and cause a needless follow-up. If the trip has changed, the check
    /// stays pending for ``FollowUps``.
    private func checkAfterSending(_ trip: Notification, _ view: TripView, _ event: Notification) async {
        guard case .found(let current) = await intake.booking(view.booking.requestID, tripAt: event.tripTime),
            TripView(current, queriedAt: .now)?.isUnchanged(since: view) == true
        else { return }
        lastMails.completeCheck(trip.bookings, ofMail: trip.id)
    }
}
