import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// One confirmation for the members of a group that share an address. See ``TripPlan``.
extension Notifications {
    /// An event that waits longer for another event of its trip follows the retry schedule.
    private static let expectedWait = Duration.seconds(5)

    /// - Returns: nil if the notification gets its own mail.
    func confirmTrip(of event: Notification, _ delivery: Delivery, by mailer: Mailer) async throws -> Verdict? {
        guard let key = event.tripKey else { return nil }
        if mailed.contains(event.id) { return .done() }
        guard lastMails.turns.isIdle(key) else { return retryQueues.postpone(delivery, for: .trip) }

        let askedAt = Timestamp.now
        let requestID = event.booking.requestID
        let lookup = await cancelWhenGracefulShutdown { await intake.booking(requestID, withTrip: true) }
        guard case .found(let present) = lookup, present.status == .confirmed, let trip = present.trip, trip.count > 1
        else { return nil }

        switch TripPlan(for: requestID, in: trip, retries: delivery.attempts) {
        case .alreadyMailed:
            // The replica that sent the mail may have crashed before it could follow up an outdated mail.
            if delivery.mayHaveBeenSent, present.fingerprint != event.booking.fingerprint { return nil }
            return done(event, mail: "left out: the group's confirmation is already sent")
        case .wait(let reason):
            let isOverdue = delivery.attempts > 0 || delivery.timeWaited(for: .trip) ?? .zero > Self.expectedWait
            return isOverdue ? .tryForDays(reason) : retryQueues.postpone(delivery, for: .trip)
        case .send(let requestIDs):
            guard lastMails.turns.beginIfIdle(key) else { return retryQueues.postpone(delivery, for: .trip) }
            defer { lastMails.turns.end(key) }
            // A booking may have changed since the trip was read, and the latest reports may not be stored yet.
            let bookings = await cancelWhenGracefulShutdown { await self.bookings(requestIDs) }.filter {
                $0.status == .confirmed && $0.email?.lowercased() == present.email?.lowercased()
                    && !mailed.contains($0.eventID)
            }
            guard bookings.count > 1, bookings.contains(where: { $0.requestID == requestID }) else { return nil }
            let verdict = try await send(.trip(bookings, checkedAt: askedAt), of: delivery, by: mailer)
            // Other replicas wait for these reports, so publish them before the event is acknowledged.
            await cancelWhenGracefulShutdown { await reports.publish() }
            return verdict
        }
    }

    /// The bookings that booking-intake returns, in the given order. A single reply could exceed the message size limit.
    private func bookings(_ requestIDs: [String]) async -> [BookingOutcome] {
        await withTaskGroup(of: Lookup.self) { group in
            for requestID in requestIDs { group.addTask { await intake.booking(requestID) } }
            var found: [String: BookingOutcome] = [:]
            for await case .found(let booking) in group { found[booking.requestID] = booking }
            return requestIDs.compactMap { found[$0] }
        }
    }
}
