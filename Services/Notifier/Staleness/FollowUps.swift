import CarameloContract
import ServiceLifecycle

/// A request for a mail that corrects an earlier mail, which turned out to be outdated after it was sent. notifier
/// publishes this message to itself.
struct FollowUp: Codable, Sendable, Equatable {
    /// The routing key on the default exchange.
    static let routingKey = QueueName.urgentMails

    let id: String
    /// When the outdated mail was sent.
    let sentAt: Timestamp
    /// The booking's current state, from `query.booking`.
    let booking: BookingOutcome
    /// The outdated values that the earlier mail showed.
    let before: BookingChanged.Before

    private enum CodingKeys: String, CodingKey {
        case id, booking, before
        case sentAt = "sent_at"
    }
}

/// Checks sent mails against the current state of their bookings, and requests a follow-up for each outdated mail.
///
/// The check before sending is not enough. The booking may change during sending, and another replica's mail about that
/// change may arrive first. If a mail is still current after it was sent, then the mail about any later change arrives
/// after it.
struct FollowUps: Sendable {
    private let lastMails: LastMails
    private let intake: any Intake

    /// The number of mails that are checked together. The checks before sending wait behind no more than these.
    private static let batchSize = BookingLookup.maxBatchSize

    init(_ lastMails: LastMails, intake: any Intake) {
        self.lastMails = lastMails
        self.intake = intake
    }

    /// Runs the pending checks once. Mails that cannot be checked at the moment are kept for the next call.
    func check() async {
        var rest = lastMails.pendingChecks[...]
        while !rest.isEmpty, await check(Array(rest.prefix(Self.batchSize))) { rest = rest.dropFirst(Self.batchSize) }
    }

    /// Checks a mail while its delivery is unacknowledged, so that another replica repeats the check after a crash.
    /// If the mail cannot be checked at the moment, the check stays pending.
    func checkNow(_ bookings: [BookingOutcome], ofMail id: String) async {
        let checks = lastMails.checkLater(bookings, ofMail: id)
        _ = await cancelWhenGracefulShutdown { await check([checks]) }
    }

    /// Checks some mails, each with the bookings that it has shown.
    /// - Returns: false if booking-intake or the broker is unavailable.
    private func check(_ mails: [[LastMails.PendingCheck]]) async -> Bool {
        var lookups = await intake.lookUp(mails.joined().map { BookingLookup($0.booking.requestID) })[...]
        for mail in mails {
            guard await check(mail, against: lookups.prefix(mail.count)) else { return false }
            lookups = lookups.dropFirst(mail.count)
        }
        return true
    }

    /// Only the first outdated booking of a mail causes a follow-up, because the follow-up shows the whole trip.
    private func check(_ mail: [LastMails.PendingCheck], against lookups: ArraySlice<Lookup>) async -> Bool {
        for (shown, lookup) in zip(mail, lookups) {
            if case .unavailable = lookup { return false }
            guard case .found(let booking) = lookup, let followUp = Self.followUp(of: shown, booking) else { continue }
            guard lastMails.isLast(shown) else { return true }
            guard await intake.publish(followUp) else { return false }
            break
        }
        for shown in mail { lastMails.completeCheck(shown) }
        return true
    }

    /// Returns nil if the mail is still current, or if it went to an address that is no longer the passenger's.
    private static func followUp(of mail: LastMails.PendingCheck, _ booking: BookingOutcome) -> FollowUp? {
        guard booking.email == mail.booking.email else { return nil }
        var sent = Notification.outcome(mail.booking)
        // If the booking was moved before its confirmation, the sent mail has already said so.
        sent.before = BookingChanged.Before()
        guard let current = sent.checked(against: booking, at: .now), current.isUpdated else { return nil }
        return FollowUp(
            id: "\(booking.requestID).follow-up.\(mail.sentAt.milliseconds)", sentAt: mail.sentAt,
            booking: current.booking, before: current.before)
    }
}
