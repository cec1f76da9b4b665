import CarameloContract
import CarameloLocking

/// Limits the mails per address and hour, so that bookings can't be used to flood somebody. The same number again may
/// wait for a later hour. The rest are dropped: they would be retried for days and delay all other mails.
final class MailLimit: Sendable {
    enum Decision { case send, wait, drop }

    private struct Hour {
        var begin: ContinuousClock.Instant
        /// By the hash of the address, which takes less memory.
        var mails: [Int: Int] = [:]
        var waiting: [Int: Int] = [:]
    }

    let maxPerHour: Int
    private let hour: Locked<Hour>

    init(_ maxPerHour: Int, since begin: ContinuousClock.Instant = .now) {
        self.maxPerHour = maxPerHour
        hour = Locked(Hour(begin: begin))
    }

    /// Counts a mail to an address, ignoring case.
    /// - Parameter mustWait: whether it may not be dropped, as when it has been delayed before.
    func admit(_ address: String, mustWait: Bool, at time: ContinuousClock.Instant = .now) -> Decision {
        hour.withLock { hour in
            if time - hour.begin >= .seconds(3_600) { hour = Hour(begin: time) }
            let key = Self.key(address)
            if hour.mails[key, default: 0] < maxPerHour {
                hour.mails[key, default: 0] += 1
                return .send
            }
            if mustWait { return .wait }
            if hour.waiting[key, default: 0] >= maxPerHour { return .drop }
            hour.waiting[key, default: 0] += 1
            return .wait
        }
    }

    /// Uncounts a mail that could not be sent.
    func release(_ address: String) {
        hour.withLock { hour in
            guard let mails = hour.mails[Self.key(address)] else { return }
            hour.mails[Self.key(address)] = mails > 1 ? mails - 1 : nil
        }
    }

    private static func key(_ address: String) -> Int { address.lowercased().hashValue }
}

extension Notification {
    /// How the hourly limit treats a mail.
    enum LimitPolicy { case unlimited, neverDropped, droppable }

    /// What the airline causes has no limit. Only a booking's first mails are dropped, which leaves no untrue one last.
    var limitPolicy: LimitPolicy {
        if isCausedByAirline { return .unlimited }
        // Publishers cause this rejection too, as often as they ask for a cancelled flight.
        if booking.reason == .flightCancelled { return .neverDropped }
        return switch kind {
        case .resent: .unlimited
        case .change, .followUp: .neverDropped
        case .outcome, .welcome: booking.status == .cancelled || booking.replaces != nil ? .neverDropped : .droppable
        }
    }
}
