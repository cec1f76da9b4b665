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

    private let schedule: RetryLadder
    /// When the waiting mails return, earliest first.
    private let returns = Locked<[Key: ArraySlice<ContinuousClock.Instant>]>([:])

    /// The average time between two returns from a full retry queue.
    private static let spacing = Duration.milliseconds(10)

    init(_ schedule: RetryLadder) { self.schedule = schedule }

    /// - Parameter pause: how long the mail is known to have to wait.
    func postpone(
        _ delivery: Delivery, for reason: WaitReason, pause: Duration = .zero, now: ContinuousClock.Instant = .now
    ) -> Verdict {
        let rungs = schedule.rungs
        let shortest = rungs.lastIndex { .milliseconds($0.milliseconds) <= pause } ?? 0
        let rung = rungs[shortest...].first { rung in
            reserve(Key(queue: delivery.queue, reason: reason, delay: .milliseconds(rung.milliseconds)), now: now)
        }
        return .done([delivery.postponed(for: reason, by: rung ?? rungs[rungs.count - 1])])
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
