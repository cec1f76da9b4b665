import CarameloContract
import CarameloLocking

/// Remembers the last mail that this replica has sent about each recent booking, and which mails still need the check
/// after sending. Welcome mails are ignored.
final class LastMails: Sendable {
    /// A booking as a sent mail has shown it. The booking may have changed before the mail server accepted the mail.
    struct PendingCheck: Sendable {
        /// The same for all bookings of a mail.
        let mailID: String
        let booking: BookingOutcome
        let sentAt: Timestamp
    }

    /// A message that a mail conveys in addition to the booking's values.
    private enum Highlight { case confirmation, earlierDeparture, cancelledFlight }

    private struct LastMail {
        /// The booking's fingerprint; nil if the mail has turned out to be misleading, and so cannot replace another
        /// mail.
        var fingerprint: UInt64?
        let validAt: Timestamp
        let highlights: Set<Highlight>
        let sequence: Int
        let departure: Timestamp?
        /// The former departure, if the mail has warned that the new departure is earlier.
        let earlierThan: Timestamp?
    }

    /// The keys of all dictionaries are request ids.
    private struct State {
        var recent: [String: LastMail] = [:]
        /// When `recent` is full, it replaces this dictionary.
        var older: [String: LastMail] = [:]
        var pendingChecks: [String: PendingCheck] = [:]

        func last(_ requestID: String) -> LastMail? { recent[requestID] ?? older[requestID] }
    }

    let serializer = MailSerializer()
    private let state = Locked(State())

    private static let capacity = 10_000

    func hasMail(about requestID: String) -> Bool { state.withLock { $0.last(requestID) != nil } }

    /// Whether the last mail about the booking is not older than `time` and has the same contents, so that this
    /// notification needs no mail.
    func covers(_ notification: Notification, since time: Timestamp) -> Bool {
        guard notification.kind != .welcome, notification.kind != .resent else { return false }
        guard let last = state.withLock({ $0.last(notification.booking.requestID) }) else { return false }
        return last.fingerprint == notification.booking.fingerprint && last.validAt >= time
            && last.highlights.isSuperset(of: Self.highlights(of: notification))
    }

    /// Records that the departure in a rescheduling event is outdated, and will not be announced.
    ///
    /// The mail about the next change may have overtaken this event, and warned that its departure is earlier than the
    /// skipped departure. That warning is misleading, so that mail no longer counts for ``covers(_:since:)``.
    /// - Returns: false if the last mail has already announced this departure.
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

    /// The version (`SEQUENCE`) of a mail's calendar entry. It increases even if two mails are sent in the same second.
    func calendarSequence(of notification: Notification) -> Int {
        let last = state.withLock { $0.last(notification.booking.requestID) }
        return max(notification.calendarSequence, last.map { $0.sequence + 1 } ?? 0)
    }

    /// Records a mail that the server has accepted.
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

    /// Schedules the check after sending for the bookings that a mail has shown.
    /// - Returns: the scheduled checks.
    @discardableResult
    func checkLater(_ bookings: [BookingOutcome], ofMail id: String) -> [PendingCheck] {
        let now = Timestamp.now
        return state.withLock { state in
            for booking in bookings {
                // Rejections and cancellations are final, so they need no check.
                let isKept = booking.status == .confirmed && state.pendingChecks.count < Self.capacity
                state.pendingChecks[booking.requestID] =
                    isKept ? PendingCheck(mailID: id, booking: booking, sentAt: now) : nil
            }
            return bookings.compactMap { state.pendingChecks[$0.requestID] }
        }
    }

    /// Forgets the last mail about a booking. Call this when it is unknown whether a newer mail was delivered.
    func forget(_ notification: Notification) {
        state.withLock { state in
            state.recent[notification.booking.requestID] = nil
            state.older[notification.booking.requestID] = nil
        }
    }

    /// The bookings that still need the check after sending, grouped by mail.
    var pendingChecks: [[PendingCheck]] {
        let all = state.withLock { Array($0.pendingChecks.values) }
        return Dictionary(grouping: all, by: \.mailID).values.map { mail in
            mail.sorted { $0.booking.bookingNumber < $1.booking.bookingNumber }
        }
    }

    /// Whether no later mail about the booking has been sent or is in progress.
    func isLast(_ mail: PendingCheck) -> Bool {
        let requestID = mail.booking.requestID
        return state.withLock { $0.pendingChecks[requestID]?.sentAt == mail.sentAt } && serializer.isIdle(requestID)
    }

    /// Removes one booking from ``pendingChecks``, unless a later mail has shown it again.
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
