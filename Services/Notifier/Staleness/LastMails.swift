import CarameloContract
import CarameloLocking

/// What this replica has last mailed about each recent booking. Welcomes don't count.
final class LastMails: Sendable {
    /// What a mail has said of a booking. It may have been outdated by the time that the mail server took the mail.
    struct PendingCheck: Sendable {
        /// The same for all bookings of a mail.
        let mailID: String
        let booking: BookingOutcome
        let sentAt: Timestamp
    }

    /// What a mail tells beyond the booking's values.
    private enum Highlight { case confirmation, earlierDeparture, cancelledFlight }

    private struct LastMail {
        /// Nil if the mail has proved misleading, so that it covers no other.
        var fingerprint: UInt64?
        let validAt: Timestamp
        let highlights: Set<Highlight>
        let sequence: Int
        let departure: Timestamp?
        /// The former departure, if the mail has warned of an earlier one.
        let earlierThan: Timestamp?
    }

    /// All by request id.
    private struct State {
        var recent: [String: LastMail] = [:]
        /// Replaced by `recent` when that is full.
        var older: [String: LastMail] = [:]
        var pendingChecks: [String: PendingCheck] = [:]

        func last(_ requestID: String) -> LastMail? { recent[requestID] ?? older[requestID] }
    }

    let serializer = MailSerializer()
    private let state = Locked(State())

    private static let capacity = 10_000

    func hasMail(about requestID: String) -> Bool { state.withLock { $0.last(requestID) != nil } }

    /// Whether a mail sent since this time already had the same contents.
    func covers(_ notification: Notification, since time: Timestamp) -> Bool {
        guard notification.kind != .welcome, notification.kind != .resent else { return false }
        guard let last = state.withLock({ $0.last(notification.booking.requestID) }) else { return false }
        return last.fingerprint == notification.booking.fingerprint && last.validAt >= time
            && last.highlights.isSuperset(of: Self.highlights(of: notification))
    }

    /// Records that the departure of a rescheduling is outdated. If the mail of the next change has overtaken it and
    /// warned of a departure earlier than this one, that mail must not remain the last.
    /// - Returns: false if the last mail has announced this departure.
    func recordSkip(_ notification: Notification) -> Bool {
        let booking = notification.booking
        return state.withLock { state in
            guard var last = state.last(booking.requestID) else { return true }
            if notification.kind == .change(.flightRescheduled), last.earlierThan == booking.departsAt {
                last.fingerprint = nil
                state.recent[booking.requestID] = last
            }
            return last.departure != booking.departsAt
        }
    }

    /// The version of a mail's calendar entry. It also grows between two mails within a second.
    func calendarSequence(of notification: Notification) -> Int {
        let last = state.withLock { $0.last(notification.booking.requestID) }
        return max(notification.calendarSequence, last.map { $0.sequence + 1 } ?? 0)
    }

    /// Records a mail that the server has taken.
    func record(_ notification: Notification, sequence: Int) {
        guard notification.kind != .welcome else { return }
        let booking = notification.booking
        let fingerprint = booking.fingerprint
        state.withLock { state in
            var highlights = Self.highlights(of: notification)
            if let last = state.last(booking.requestID), last.fingerprint == fingerprint {
                highlights.formUnion(last.highlights)
            }
            if state.recent.count >= Self.capacity {
                state.older = state.recent
                state.recent = [:]
            }
            state.recent[booking.requestID] = LastMail(
                fingerprint: fingerprint, validAt: notification.validAt, highlights: highlights, sequence: sequence,
                departure: booking.departsAt,
                earlierThan: notification.secondsEarlier == nil ? nil : notification.before.departsAt)
        }
    }

    /// Adds the bookings that a mail has shown to ``pendingChecks``.
    func checkLater(_ bookings: [BookingOutcome], ofMail id: String) {
        let now = Timestamp.now
        state.withLock { state in
            for booking in bookings {
                // Rejections and cancellations are final.
                let isKept = booking.status == .confirmed && state.pendingChecks.count < Self.capacity
                state.pendingChecks[booking.requestID] =
                    isKept ? PendingCheck(mailID: id, booking: booking, sentAt: now) : nil
            }
        }
    }

    /// Call it if a mail may have arrived or not: which one is the last is unknown then.
    func forget(_ notification: Notification) {
        state.withLock { state in
            state.recent[notification.booking.requestID] = nil
            state.older[notification.booking.requestID] = nil
        }
    }

    /// The mails that have not been compared with their bookings since they were sent, each with its bookings.
    var pendingChecks: [[PendingCheck]] {
        let all = state.withLock { Array($0.pendingChecks.values) }
        return Dictionary(grouping: all, by: \.mailID).values.map { mail in
            mail.sorted { $0.booking.bookingNumber < $1.booking.bookingNumber }
        }
    }

    /// Whether no later mail about its booking is sent or under way.
    func isLast(_ mail: PendingCheck) -> Bool {
        let requestID = mail.booking.requestID
        return state.withLock { $0.pendingChecks[requestID]?.sentAt == mail.sentAt } && serializer.isIdle(requestID)
    }

    /// Takes the bookings of a mail out of ``pendingChecks``.
    func completeCheck(_ bookings: [BookingOutcome], ofMail id: String) {
        state.withLock { state in
            for booking in bookings where state.pendingChecks[booking.requestID]?.mailID == id {
                state.pendingChecks[booking.requestID] = nil
            }
        }
    }

    /// Takes a booking out of ``pendingChecks``.
    func completeCheck(_ mail: PendingCheck) {
        let requestID = mail.booking.requestID
        state.withLock { state in
            if state.pendingChecks[requestID]?.sentAt == mail.sentAt { state.pendingChecks[requestID] = nil }
        }
    }

    private static func highlights(of notification: Notification) -> Set<Highlight> {
        var highlights: Set<Highlight> = []
        if notification.isConfirmation { highlights.insert(.confirmation) }
        if notification.secondsEarlier != nil { highlights.insert(.earlierDeparture) }
        if notification.isRebooking { highlights.insert(.cancelledFlight) }
        return highlights
    }
}
