import CarameloContract
import CarameloLocking

/// Limits the mails per address and hour, so that bookings cannot be used to flood a mailbox.
final class MailLimit: Sendable {
    private struct Hour {
        var begin: ContinuousClock.Instant
        /// The counts of sent mails. The key is the hash of the address, which saves memory.
        var mails: [Int: Int] = [:]
    }

    let maxPerHour: Int
    private let hour: Locked<Hour>

    init(_ maxPerHour: Int, since begin: ContinuousClock.Instant = .now) {
        self.maxPerHour = maxPerHour
        hour = Locked(Hour(begin: begin))
    }

    /// Decides whether a mail may be sent, and counts it. The case of the address is ignored.
    func admit(_ address: String, at time: ContinuousClock.Instant = .now) -> Bool {
        hour.withLock { hour in
            if time - hour.begin >= .seconds(3_600) { hour = Hour(begin: time) }
            let key = Self.key(address)
            guard hour.mails[key, default: 0] < maxPerHour else { return false }
            hour.mails[key, default: 0] += 1
            return true
        }
    }

    /// Removes a mail from the count, because it could not be sent.
    func release(_ address: String) {
        hour.withLock { hour in
            guard let mails = hour.mails[Self.key(address)] else { return }
            hour.mails[Self.key(address)] = mails > 1 ? mails - 1 : nil
        }
    }

    private static func key(_ address: String) -> Int { address.lowercased().hashValue }
}

extension Notification {
    /// What happens to a mail beyond the hourly limit.
    enum LimitPolicy { case unlimited, deferred, deadLetter }

    /// Mails that the airline causes are not limited. The first mails of a booking become dead letters, because a
    /// flood of them would be retried for days. Later mails are deferred, because they correct what the passenger was told.
    var limitPolicy: LimitPolicy {
        if isCausedByAirline { return .unlimited }
        // This rejection is limited, because a publisher can cause it any number of times by requesting a cancelled
        // flight.
        if booking.reason == .flightCancelled { return .deferred }
        return switch kind {
        case .resent: .unlimited
        case .change, .followUp: .deferred
        case .outcome, .welcome: booking.status == .cancelled || booking.replaces != nil ? .deferred : .deadLetter
        }
    }
}
