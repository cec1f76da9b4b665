import CarameloContract

/// What to do about an event.
enum MailDecision: Sendable {
    /// Send this mail. If the event is outdated, the mail ``Notification/isUpdated``.
    case send(Notification)
    /// No mail is needed, for this reason.
    case skip(String)
    /// No mail is needed, because the last mail has the same contents as this mail.
    case covered(Notification)
    /// Decide again when booking-intake replies. Until then, the address may have been corrected or erased unnoticed.
    case wait
    /// Decide again later, and count a failed attempt with this reason.
    case retry(String)
    /// Decide separately about each event of a trip's mail.
    case split(TripMail)
    /// Decide again with the booking's current state.
    case readBooking(Notification)
    /// Decide again with the trip's current state.
    case readTrip(Notification)
}

/// The rules that lead from an event to a ``MailDecision``. They use only plain values, and perform no I/O.
struct MailRules: Sendable {
    /// The database's time before the query whose result is being decided about.
    var now: Timestamp
    /// Whether the message has been handled before.
    var isRepeat = false
    /// Whether the event's mail may already have been sent, even after the mails about later changes. Such a mail is
    /// not skipped in favour of those mails.
    var isInDoubt = false
    /// Whether to send a trip's mail although it is reported as failed.
    var repeatsFailure = false

    /// A booking's first mail is not checked before sending if its event is younger than this.
    private static let freshSeconds = 1
    static let forbidden = MailDecision.retry("the broker does not let notifier send query.booking to check the mail")
    static let pastDeparture = MailDecision.skip("the new departure is in the past")

    /// The first decision, before any query.
    func decide(_ event: Notification, _ memory: inout MailMemory) -> MailDecision {
        let events = event.events
        if events.allSatisfy({ memory.hasSent($0.id) }) { return .skip("it is a duplicate") }
        guard event.tripKey != nil, !event.isWholeTrip || events.count > 1 else { return decide(alone: event, &memory) }
        guard event.isWholeTrip, events.allSatisfy({ isFresh($0, memory) }) else { return .readTrip(event) }
        return .send(event.trip(events, others: OtherBookings(), checkedAt: event.occurredAt))
    }

    /// Decides about a mail that shows only the event's own booking.
    func decide(alone event: Notification, _ memory: inout MailMemory) -> MailDecision {
        let event = memory.withKnownDeparture(event)
        return isFresh(event, memory) ? send(event, &memory) : .readBooking(event)
    }

    func decide(_ event: Notification, booking lookup: Lookup, _ memory: inout MailMemory) -> MailDecision {
        switch lookup {
        case .found(let booking) where booking.isReplaced && event.tripKey == nil && event.kind != .welcome:
            // An exchange has replaced this booking since the event, so the booking belongs to a trip.
            var inTrip = event
            inTrip.booking.replacedBy = booking.replacedBy
            return inTrip.tripKey == nil ? compare(event, with: booking, &memory) : .readTrip(inTrip)
        case .found(let booking): return compare(event, with: booking, &memory)
        case .lost: return .skip("the database has lost this outcome")
        case .invalid: return send(event, &memory)
        case .forbidden: return Self.forbidden
        case .unavailable: return .wait
        }
    }

    private func compare(_ event: Notification, with booking: BookingOutcome, _ memory: inout MailMemory)
        -> MailDecision
    {
        guard let current = updated(event, to: booking, &memory) else {
            let isLateWelcome = event.kind == .welcome && booking.status == .cancelled
            return .skip(isLateWelcome ? "the booking is cancelled" : "the address was corrected, or has been erased")
        }
        let isCovered = memory.hasSent(current.id) || !isInDoubt && memory.covers(current, since: current.occurredAt)
        return isCovered ? .covered(current) : send(current, &memory)
    }

    /// The event with the booking's current values; nil if no mail may be sent.
    func updated(_ event: Notification, to booking: BookingOutcome, _ memory: inout MailMemory) -> Notification? {
        guard let current = event.checked(against: booking, at: now, isInDoubt: isInDoubt) else { return nil }
        if !isInDoubt, current.booking.departsAt != event.booking.departsAt {
            memory.skipDeparture(of: event, replacedAt: now)
        }
        return current
    }

    private func send(_ mail: Notification, _ memory: inout MailMemory) -> MailDecision {
        if let mail = mail.withoutDeparture(before: now) { return .send(mail) }
        memory.skipDeparture(of: mail)
        return Self.pastDeparture
    }

    /// Whether the event is a booking's first and so new that a query before sending is not worth its cost.
    private func isFresh(_ event: Notification, _ memory: MailMemory) -> Bool {
        if isRepeat || isInDoubt || event.occurredAt < now.advanced(bySeconds: -Self.freshSeconds) { return false }
        // An event from the future shows that `now` is wrong. The query then corrects the clock.
        if event.occurredAt > now.advanced(bySeconds: Self.freshSeconds) { return false }
        if event.kind == .welcome { return true }
        let booking = event.booking
        // Events that were queued or stored by release 0.3 or earlier lack the departure.
        let lacksDeparture = booking.status == .confirmed && booking.flightID != nil && booking.departsAt == nil
        return event.kind == .outcome && booking.status != .cancelled && !lacksDeparture
            && !memory.hasMail(about: booking.requestID)
    }
}
