import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Lets mails wait in the retry queues without using an attempt.
///
/// Each return of a mail costs work. So a retry queue takes only a limited number of mails during its delay, and the
/// rest of a large backlog waits in the queues with longer delays.
final class RetryQueues: Sendable {
    private struct Key: Hashable {
        let queue: String
        let reason: WaitReason
        let delay: Duration
    }

    private let schedule: RetrySchedule
    /// When the waiting mails return, earliest first.
    private let returns = Locked<[Key: ArraySlice<ContinuousClock.Instant>]>([:])

    /// The average time between two returns from a full retry queue.
    private static let spacing = Duration.milliseconds(10)

    init(_ schedule: RetrySchedule) { self.schedule = schedule }

    /// - Parameter pause: how long the mail is known to have to wait.
    func postpone(
        _ delivery: Delivery, for reason: WaitReason, pause: Duration = .zero, now: ContinuousClock.Instant = .now
    ) -> Disposition {
        let delays = schedule.delays
        let shortest = delays.lastIndex { .milliseconds($0.milliseconds) <= pause } ?? 0
        let delay = delays[shortest...].first { delay in
            reserve(Key(queue: delivery.queue, reason: reason, delay: .milliseconds(delay.milliseconds)), now: now)
        }
        return .done([delivery.postponed(for: reason, by: delay ?? delays[delays.count - 1])])
    }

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
