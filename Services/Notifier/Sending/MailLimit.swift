import CarameloContract
import CarameloLocking

/// Limits the mails per address and hour, so that bookings cannot be used to flood a mailbox.
///
/// A mail counts in the hour in which it was caused, so that catching up on a backlog is no flood.
final class MailLimit: Sendable {
    private struct Key: Hashable {
        /// The hash of the address, which saves memory.
        let recipient: Int
        let hour: Int
    }

    let maxPerHour: Int
    /// The middle of hour 0.
    private let origin: Timestamp
    private let counts = Locked(Recent<Key, Int>(capacity: 50_000))

    init(_ maxPerHour: Int, around origin: Timestamp = .now) {
        self.maxPerHour = maxPerHour
        self.origin = origin
    }

    /// Decides whether a mail may be sent, and counts it. The case of the address is ignored.
    func admit(_ address: String, at time: Timestamp) -> Bool {
        let key = key(address, time)
        return counts.withLock { counts in
            let count = counts[key] ?? 0
            // A full count is written too, so that it stays among the recent counts.
            counts[key] = min(count + 1, maxPerHour)
            return count < maxPerHour
        }
    }

    /// Removes a mail from the count, because it could not be sent.
    func release(_ address: String, at time: Timestamp) {
        let key = key(address, time)
        counts.withLock { counts in
            if let count = counts[key] { counts[key] = count > 1 ? count - 1 : nil }
        }
    }

    private func key(_ address: String, _ time: Timestamp) -> Key {
        let hours = Double(time.milliseconds - origin.milliseconds) / 3_600_000
        return Key(recipient: address.lowercased().hashValue, hour: Int(hours.rounded()))
    }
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
