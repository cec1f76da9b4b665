import CarameloContract
import CarameloLocking

/// Limits the mails per address and hour, so that bookings cannot be used to flood a mailbox.
///
/// Up to `maxPerHour` mails are sent, and as many again are deferred. Further mails are dropped, because they would be
/// retried for days and delay all other mails.
final class MailLimit: Sendable {
    enum Decision { case send, wait, drop }

    private struct Hour {
        var begin: ContinuousClock.Instant
        /// The counts of sent and of deferred mails. The key is the hash of the address, which saves memory.
        var mails: [Int: Int] = [:]
        var waiting: [Int: Int] = [:]
    }

    let maxPerHour: Int
    private let hour: Locked<Hour>

    init(_ maxPerHour: Int, since begin: ContinuousClock.Instant = .now) {
        self.maxPerHour = maxPerHour
        hour = Locked(Hour(begin: begin))
    }

    /// Decides whether a mail may be sent, and counts it. The case of the address is ignored.
    /// - Parameter mustWait: true if the mail must not be dropped, for example because it was deferred before.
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
    /// How the hourly limit treats a mail.
    enum LimitPolicy { case unlimited, neverDropped, droppable }

    /// Mails that the airline causes are not limited. Only the first mails of a booking may be dropped, so that
    /// dropping never leaves the passenger with an outdated mail.
    var limitPolicy: LimitPolicy {
        if isCausedByAirline { return .unlimited }
        // This rejection is limited, because a publisher can cause it any number of times by requesting a cancelled
        // flight.
        if booking.reason == .flightCancelled { return .neverDropped }
        return switch kind {
        case .resent: .unlimited
        case .change, .followUp: .neverDropped
        case .outcome, .welcome: booking.status == .cancelled || booking.replaces != nil ? .neverDropped : .droppable
        }
    }
}
