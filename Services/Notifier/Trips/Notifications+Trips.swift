import CarameloContract
import CarameloRuntime
import CarameloSMTP
import ServiceLifecycle

/// Decides which event sends the mail about a trip, so that each command causes one mail per trip and address. See
/// ``TripPlan``.
extension Notifications {
    /// An event that has waited this long for another event of its trip continues with the retry schedule.
    private static let expectedWait = Duration.seconds(5)
    /// While booking-intake has been unavailable for less than this, a trip's events are retried. After that, each
    /// booking gets a separate mail.
    private static let maxTripOutage = Duration.seconds(30)

    /// Handles an event of a trip: sends the trip's mail, waits, or skips the event.
    /// - Returns: nil if the event needs a mail about its own booking instead.
    func mailTrip(of event: Notification, _ delivery: Delivery, by mailer: Mailer) async throws -> Disposition? {
        guard let key = event.tripKey else { return nil }
        if mailedIDs.contains(event.id) { return .done() }
        guard lastMails.serializer.isIdle(key) else { return retryQueues.postpone(delivery, for: .trip) }

        let queriedAt = Timestamp.now
        let lookup = await cancelWhenGracefulShutdown {
            await intake.booking(event.booking.requestID, tripAt: event.tripTime)
        }
        if case .unavailable(let time) = lookup, time < Self.maxTripOutage, delivery.priority != .high {
            return Task.isShuttingDownGracefully ? .requeue : .retryForDays("booking-intake does not return the trip")
        }
        guard case .found(let current) = lookup, var view = TripView(current, queriedAt: queriedAt) else { return nil }

        if view.isFromEarlierRelease {
            guard event.kind == .outcome, current.status == .confirmed, view.members.count > 1 else { return nil }
        } else if event.isRepetition {
            let requestIDs = view.members.filter { $0.notice != nil || event.kind == .resent }.map(\.requestID)
            return try await send(view, about: requestIDs, for: event, delivery, by: mailer)
        } else if view.ownNotice?.eventID != event.id {
            let isCancelledSince = event.booking.status == .confirmed && current.status == .cancelled
            let isSuperseded = isCancelledSince || view.ownNotice?.includedEventIDs?.contains(event.id) == true
            // If no later event supersedes this event, the database does not know it, for example after a restore.
            guard isSuperseded else { return nil }
            return leaveOut(event, delivery, current, because: "the mail for a later event has the current state")
        } else if case .change = event.kind, let checked = event.checked(against: current, at: queriedAt),
            checked.withoutPastDeparture() == nil
        {
            skippedDepartures.insert(skippedDepartures.applied(to: event))
            return logAndAcknowledge(event, mail: "left out: the new departure is in the past")
        }

        // booking-intake may not have stored this replica's latest reports yet.
        for (index, member) in view.members.enumerated()
        where member.notice.map({ mailedIDs.contains($0.eventID) }) == true {
            view.members[index].state = .mailed
        }
        // A replayed event gets no retries, so it sends the mail itself after the expected wait.
        let retries = delivery.isReplay && isOverdue(delivery) ? .max : delivery.attempts
        let plan = TripPlan(
            for: current.requestID, in: view.members, retries: retries, awaitsPrices: event.awaitsPrices,
            repeatsFailure: delivery.isReplay || delivery.isRedelivered)
        switch plan {
        case .alreadyMailed:
            return leaveOut(event, delivery, current, because: "the trip's mail is already sent or has failed")
        case .wait(let reason): return wait(delivery, reason)
        case .send(let requestIDs): return try await send(view, about: requestIDs, for: event, delivery, by: mailer)
        }
    }

    /// Postpones an event without using an attempt, or retries it if it has already waited too long.
    func wait(_ delivery: Delivery, _ reason: String) -> Disposition {
        isOverdue(delivery) ? .retryForDays(reason) : retryQueues.postpone(delivery, for: .trip)
    }

    private func isOverdue(_ delivery: Delivery) -> Bool {
        let isRetry = delivery.attempts > 0 && !delivery.isReplay
        return isRetry || (delivery.timeWaited(for: .trip) ?? .zero) > Self.expectedWait
    }

    /// Acknowledges an event that needs no mail. If the event is redelivered, a replica may have sent an outdated mail
    /// and crashed before the check after sending. In that case this replica schedules the check.
    private func leaveOut(
        _ event: Notification, _ delivery: Delivery, _ current: BookingOutcome, because reason: String
    )
        -> Disposition
    {
        if delivery.mayHaveBeenSent, event.booking.fingerprint != current.fingerprint, let key = event.tripKey {
            lastMails.checkLater([event.booking], ofMail: key)
        }
        return logAndAcknowledge(event, mail: "left out: " + reason)
    }
}
