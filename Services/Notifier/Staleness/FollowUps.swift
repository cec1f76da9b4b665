import CarameloContract

/// From notifier to itself: a mail was outdated when it had been sent, so another is to follow it.
struct FollowUp: Codable, Sendable, Equatable {
    /// On the default exchange.
    static let routingKey = QueueName.urgentMails

    let id: String
    /// When the outdated mail was sent.
    let sentAt: Timestamp
    /// The booking as `query.booking` has it.
    let booking: BookingOutcome
    /// What the outdated mail said instead.
    let before: BookingChanged.Before

    private enum CodingKeys: String, CodingKey {
        case id, booking, before
        case sentAt = "sent_at"
    }
}

/// Compares mails with their bookings after they were sent.
///
/// A check before sending is not enough: the booking may change meanwhile, and another replica's mail about that may
/// arrive first. If a mail is still true after it was sent, the mail about any later change comes after it.
struct FollowUps: Sendable {
    private let lastMails: LastMails
    private let intake: any Intake

    /// The number of queries at a time.
    private static let maxConcurrentChecks = 16

    init(_ lastMails: LastMails, intake: any Intake) {
        self.lastMails = lastMails
        self.intake = intake
    }

    /// One round. Mails that can't be compared now stay for the next.
    func check() async {
        var rest = lastMails.pendingChecks[...]
        while !rest.isEmpty {
            let mails = rest.prefix(Self.maxConcurrentChecks)
            rest = rest.dropFirst(Self.maxConcurrentChecks)
            let hasSucceeded = await withTaskGroup(of: Bool.self) { group in
                for mail in mails { group.addTask { await check(mail) } }
                return await group.allSatisfy { $0 }
            }
            guard hasSucceeded else { return }
        }
    }

    /// Checks the bookings of one mail. The first outdated booking causes the follow-up, which shows its whole trip.
    /// - Returns: false if booking-intake or the broker is unavailable.
    private func check(_ mail: [LastMails.PendingCheck]) async -> Bool {
        for shown in mail {
            let lookup = await intake.booking(shown.booking.requestID)
            if case .unavailable = lookup { return false }
            guard case .found(let booking) = lookup, let followUp = Self.followUp(of: shown, booking) else { continue }
            guard lastMails.isLast(shown) else { return true }
            guard await intake.publish(followUp) else { return false }
            break
        }
        for shown in mail { lastMails.completeCheck(shown) }
        return true
    }

    /// Nil if the mail is true, or went to an address that is no longer the passenger's.
    private static func followUp(of mail: LastMails.PendingCheck, _ booking: BookingOutcome) -> FollowUp? {
        guard booking.email == mail.booking.email else { return nil }
        var sent = Notification.outcome(mail.booking)
        // The passenger already knows of a move before the confirmation.
        sent.before = BookingChanged.Before()
        guard let current = sent.checked(against: booking, at: .now), current.isUpdated else { return nil }
        return FollowUp(
            id: "\(booking.requestID).follow-up.\(mail.sentAt.milliseconds)", sentAt: mail.sentAt,
            booking: current.booking, before: current.before)
    }
}
