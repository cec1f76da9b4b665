import CarameloContract

/// Assembles a booking's history from its stored data. The request, the outcome and the cancellation are read from the
/// booking's own row, so a plain booking writes nothing for its history.
struct StoredHistory: Sendable {
    /// A row of `booking_changes`.
    struct Change: Sendable {
        var step: HistoryStep
        /// Whether the change had a `booking.changed` event.
        let isPublished: Bool
    }

    let booking: StoredBooking
    let requestedBy: String?
    let cancelledBy: String?
    let erasedBy: String?
    let commentedAt: Timestamp?
    /// The changes in chronological order.
    let changes: [Change]
    let mails: [HistoryStep]

    /// All steps, the oldest first.
    var steps: [HistoryStep] {
        var steps = Self.withMonotonicTimes(lifecycle) + mails.map(withAddress)
        if let commentedAt { steps.append(HistoryStep(.commented, at: commentedAt)) }
        if let erasedAt = booking.erasedAt { steps.append(HistoryStep(.erased, at: erasedAt, by: erasedBy)) }
        return steps.sorted { $0.at < $1.at }
    }

    /// The request, decision, changes and cancellation, whose order is known regardless of their times.
    private var lifecycle: [HistoryStep] {
        let changes = completedChanges
        let whilePending = booking.isRecord ? 0 : changes.count { !$0.isPublished }
        var steps = booking.isRecord ? [] : [request]
        steps += changes.prefix(whilePending).map(\.step)
        if let decisionStep { steps.append(decisionStep) }
        steps += changes.dropFirst(whilePending).map(\.step)
        if let time = booking.cancellation?.at {
            steps.append(HistoryStep(.cancelled, at: time, by: cancelledBy, reason: booking.reason?.rawValue))
        }
        return steps
    }

    private var request: HistoryStep {
        var step = HistoryStep(.requested, at: booking.request.acceptedAt, by: requestedBy)
        var details = original
        details.flightID = flight(before: changes)
        step.after = details.orNil
        return step
    }

    private var decisionStep: HistoryStep? {
        guard let time = booking.decision?.at else { return nil }
        if booking.status == .rejected { return HistoryStep(.rejected, at: time, reason: booking.reason?.rawValue) }
        if booking.isRecord { return HistoryStep(.confirmed, at: time, by: booking.publisher, reason: "recorded") }
        var step = HistoryStep(.confirmed, at: time)
        var details = HistoryStep.Details()
        details.flightID = flight(before: changes.filter(\.isPublished))
        details.departsAt = booking.confirmedDeparture
        step.after = details.orNil
        return step
    }

    /// The name, address and flight with which the booking was decided.
    private var original: HistoryStep.Details {
        guard let confirmed = booking.decision?.details else {
            return HistoryStep.Details(booking.passengerName, booking.email, booking.flightID)
        }
        // If the original address was erased, the first change of address has no previous value.
        let correction = changes.map(\.step).first(where: \.changesAddress)
        let isAddressErased = correction != nil && correction?.before?.email == nil
        return HistoryStep.Details(confirmed.passengerName, isAddressErased ? nil : confirmed.email, confirmed.flightID)
    }

    /// The booking's flight before these changes; `nil` if it had no flight, or if an erasure has removed that
    /// information.
    private func flight(before changes: [Change]) -> String? {
        let move = changes.first { $0.step.after == nil || $0.step.after?.flightID != nil }
        guard let move else { return original.flightID }
        if move.step.after != nil { return move.step.before?.flightID }
        let isOriginalUnknown = booking.isErased && booking.decision?.details == nil
        return isOriginalUnknown ? nil : original.flightID
    }

    /// The changes, with missing details filled in where possible. Releases up to 0.3 stored only the time of a change.
    /// If it is the booking's only change, its details follow from comparing the original and current values.
    private var completedChanges: [Change] {
        guard changes.count == 1, var change = changes.first, change.step.reason == nil else { return changes }
        var before = HistoryStep.Details()
        var after = HistoryStep.Details()
        let present = HistoryStep.Details(booking.passengerName, booking.email, booking.flightID)
        let fields: [WritableKeyPath<HistoryStep.Details, String?>] = [\.passengerName, \.email, \.flightID]
        for field in fields where original[keyPath: field] != present[keyPath: field] {
            before[keyPath: field] = original[keyPath: field]
            after[keyPath: field] = present[keyPath: field]
        }
        change.step.before = before.orNil
        change.step.after = after.orNil
        return [change]
    }

    /// Adds the recipient to a mail's step, but only if no earlier change may have changed the address.
    private func withAddress(_ mail: HistoryStep) -> HistoryStep {
        // The time comes from notifier's clock, which may be behind.
        var mail = mail.notBefore(booking.decision?.at ?? booking.request.acceptedAt)
        let isUncertain = changes.map(\.step).contains { change in
            change.at <= mail.at && (change.after == nil || change.changesAddress)
        }
        if !isUncertain { mail.after = HistoryStep.Details(nil, original.email, nil).orNil }
        return mail
    }

    /// Raises each step's time to at least that of the previous step. A stored time is the start of its transaction,
    /// which may then have waited for the previous step's lock.
    private static func withMonotonicTimes(_ steps: [HistoryStep]) -> [HistoryStep] {
        steps.reduce(into: []) { ordered, step in ordered.append(step.notBefore(ordered.last?.at ?? step.at)) }
    }
}
