import CarameloContract
import CarameloLocking
import CarameloRuntime
import ServiceLifecycle

/// Holds welcome mails back while other mails are waiting in the broker.
///
/// Giving welcome mails a low priority for SMTP connections is not enough. When a connection becomes free, the
/// replica's other mails may all be busy with unbundling or checks. Welcome mails would then use up the provider's rate
/// limit.
final class MailBacklog: Sendable {
    private struct State {
        var exists = false
        var hasNewMails = false
        var lastMail: ContinuousClock.Instant?
    }

    private let state = Locked(State())
    /// Signalled when the first mail arrives after an idle period.
    let activity = Signal()

    /// This is shorter than the time after which the health report flags a queue for making no progress.
    private static let maxWait = Duration.seconds(10)

    /// Records that a mail has arrived, which makes the next ``measure(_:)`` inspect the queues.
    func recordMail() {
        let wasIdle = isIdle
        state.withLock { ($0.hasNewMails, $0.lastMail) = (true, .now) }
        if wasIdle { activity.wake() }
    }

    /// Whether no mail is queued, and none has arrived for a while.
    var isIdle: Bool {
        state.withLock { state in
            if state.exists { return false }
            guard let lastMail = state.lastMail else { return true }
            return .now - lastMail > Self.maxWait
        }
    }

    /// Checks whether the other mail queues have ready messages. The prefetch equals the number of workers, so a
    /// message is ready only while all workers are busy. An idle replica skips the check.
    func measure(_ broker: some BackgroundBroker) async {
        let isDue = state.withLock { state in
            defer { state.hasNewMails = false }
            return state.exists || state.hasNewMails
        }
        guard isDue else { return }
        var ready = 0
        for queue in QueueName.bookingMails where ready == 0 { ready = await broker.waiting(in: queue) ?? 0 }
        state.withLock { [ready] in $0.exists = ready > 0 }
    }

    /// Waits until there is no backlog.
    /// - Returns: false if the wait times out, or the service is shutting down.
    func waitUntilDrained() async -> Bool {
        let deadline = ContinuousClock.now + Self.maxWait
        while state.withLock({ $0.exists }) {
            if .now >= deadline || Task.isShuttingDownGracefully || Task.isCancelled { return false }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return true
    }
}
