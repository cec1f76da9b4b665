import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Postpones mails that are throttled or wait for booking-intake, in the retry queues and without using an attempt.
///
/// Each mail that returns from a retry queue costs work. So each retry queue takes a limited number of mails at a time,
/// and the rest of a large backlog goes to the queues with longer delays.
final class RetryQueues: Sendable {
    private struct Key: Hashable {
        let queue: String
        let delay: Duration
    }

    private let schedule: RetrySchedule
    /// The times at which the postponed mails return, earliest first.
    private let returns = Locked<[Key: ArraySlice<ContinuousClock.Instant>]>([:])

    /// The average time between two returns from a full retry queue.
    private static let spacing = Duration.milliseconds(10)

    init(_ schedule: RetrySchedule) { self.schedule = schedule }

    /// Returns the disposition that moves the mail to the first suitable retry queue that has room.
    /// - Parameter pause: the known minimum wait. The search begins at the longest delay that does not exceed it.
    func postpone(
        _ delivery: Delivery, pause: Duration = .zero, isThrottled: Bool = true, now: ContinuousClock.Instant = .now
    ) -> Disposition {
        let delays = schedule.delays
        let shortest = delays.lastIndex { .milliseconds($0.milliseconds) <= pause } ?? 0
        let delay = delays[shortest...].first { delay in
            reserve(Key(queue: delivery.queue, delay: .milliseconds(delay.milliseconds)), now: now)
        }
        return .done([delivery.postponed(by: delay ?? delays[delays.count - 1], isThrottled: isThrottled)])
    }

    /// The minimum time that a mail has spent in retry queues since its first failed attempt.
    func timeWaited(by delivery: Delivery) -> Duration {
        let first = schedule.delays.prefix(delivery.attempts).map(\.milliseconds)
        let repeats = delivery.attempts - first.count
        return .milliseconds(first.reduce(0, +)) + .milliseconds(first.last ?? 0) * repeats
    }

    /// Reserves room for one mail in a retry queue.
    /// - Returns: false if the retry queue is full.
    private func reserve(_ key: Key, now: ContinuousClock.Instant) -> Bool {
        returns.withLock { returns in
            var times = (returns.removeValue(forKey: key) ?? []).drop { $0 <= now }
            let hasRoom = Self.spacing * times.count < key.delay
            if hasRoom { times.append(now + key.delay) }
            returns[key] = times
            return hasRoom
        }
    }
}
