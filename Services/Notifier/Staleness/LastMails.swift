import CarameloContract
import CarameloLocking

/// What this replica has last mailed about each recent booking. Welcomes don't count.
final class LastMails: Sendable {
    /// What a mail has said of a booking. It may have been outdated by the time that the mail server took the mail.
    struct Unconfirmed: Sendable {
        /// The same for all bookings of a mail.
        let mailID: String
        let booking: BookingOutcome
        let sentAt: Timestamp
    }

    /// What a mail tells beyond the booking's values.
    private enum Point { case confirmation, earlierDeparture, cancelledFlight }

    private struct Last {
        /// Nil if the mail has proved misleading, so that it covers no other.
        var fingerprint: UInt64?
        let trueAt: Timestamp
        let points: Set<Point>
        let sequence: Int
        let departure: Timestamp?
        /// The former departure, if the mail has warned of an earlier one.
        let earlierThan: Timestamp?
    }

    /// All by request id.
    private struct State {
        var recent: [String: Last] = [:]
        /// Replaced by `recent` when that is full.
        var older: [String: Last] = [:]
        var unconfirmed: [String: Unconfirmed] = [:]

        func last(_ requestID: String) -> Last? { recent[requestID] ?? older[requestID] }
    }

    let turns = MailTurns()
    private let state = Locked(State())

    private static let capacity = 10_000

    func hasMail(about requestID: String) -> Bool { state.withLock { $0.last(requestID) != nil } }

    /// Whether a mail sent since this time already had the same contents.
    func covers(_ notification: Notification, since time: Timestamp) -> Bool {
        guard notification.kind != .welcome, notification.kind != .resent else { return false }
        guard let last = state.withLock({ $0.last(notification.booking.requestID) }) else { return false }
        return last.fingerprint == notification.booking.fingerprint && last.trueAt >= time
            && last.points.isSuperset(of: Self.points(of: notification))
    }

    /// Records that the departure of a rescheduling is outdated. If the mail of the next change has overtaken it and
    /// warned of a departure earlier than this one, that mail must not remain the last.
    /// - Returns: false if the last mail has announced this departure.
    func skip(_ notification: Notification) -> Bool {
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
    func note(_ notification: Notification, sequence: Int) {
        guard notification.kind != .welcome else { return }
        let booking = notification.booking
        let fingerprint = booking.fingerprint
        state.withLock { state in
            var points = Self.points(of: notification)
            if let last = state.last(booking.requestID), last.fingerprint == fingerprint {
                points.formUnion(last.points)
            }
            if state.recent.count >= Self.capacity {
                state.older = state.recent
                state.recent = [:]
            }
            state.recent[booking.requestID] = Last(
                fingerprint: fingerprint, trueAt: notification.trueAt, points: points, sequence: sequence,
                departure: booking.departsAt,
                earlierThan: notification.secondsEarlier == nil ? nil : notification.before.departsAt)
        }
    }

    /// Adds the bookings that a mail has shown to ``unconfirmed``.
    func checkLater(_ bookings: [BookingOutcome], ofMail id: String) {
        let now = Timestamp.now
        state.withLock { state in
            for booking in bookings {
                // Rejections and cancellations are final.
                let isKept = booking.status == .confirmed && state.unconfirmed.count < Self.capacity
                state.unconfirmed[booking.requestID] =
                    isKept ? Unconfirmed(mailID: id, booking: booking, sentAt: now) : nil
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
    var unconfirmed: [[Unconfirmed]] {
        let all = state.withLock { Array($0.unconfirmed.values) }
        return Dictionary(grouping: all, by: \.mailID).values.map { mail in
            mail.sorted { $0.booking.bookingNumber < $1.booking.bookingNumber }
        }
    }

    /// Whether no later mail about its booking is sent or under way.
    func isLast(_ mail: Unconfirmed) -> Bool {
        let requestID = mail.booking.requestID
        return state.withLock { $0.unconfirmed[requestID]?.sentAt == mail.sentAt } && turns.isIdle(requestID)
    }

    /// Takes the bookings of a mail out of ``unconfirmed``.
    func confirm(_ bookings: [BookingOutcome], ofMail id: String) {
        state.withLock { state in
            for booking in bookings where state.unconfirmed[booking.requestID]?.mailID == id {
                state.unconfirmed[booking.requestID] = nil
            }
        }
    }

    /// Takes a booking out of ``unconfirmed``.
    func confirm(_ mail: Unconfirmed) {
        let requestID = mail.booking.requestID
        state.withLock { state in
            if state.unconfirmed[requestID]?.sentAt == mail.sentAt { state.unconfirmed[requestID] = nil }
        }
    }

    private static func points(of notification: Notification) -> Set<Point> {
        var points: Set<Point> = []
        if notification.isConfirmation { points.insert(.confirmation) }
        if notification.secondsEarlier != nil { points.insert(.earlierDeparture) }
        if notification.isRebooking { points.insert(.cancelledFlight) }
        return points
    }
}
