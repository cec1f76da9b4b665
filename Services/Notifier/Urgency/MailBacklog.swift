import CarameloContract
import CarameloLocking
import CarameloRuntime
import ServiceLifecycle

/// Holds welcome mails back while other mails wait in the broker.
///
/// Their low priority for a connection is not enough. A replica's other mails may all be unbundled or checked at the
/// moment when a connection becomes free, and welcome mails would then use the provider's limit.
final class MailBacklog: Sendable {
    private struct State {
        var exists = false
        var hasNewMails = false
        var lastMail: ContinuousClock.Instant?
    }

    private let state = Locked(State())
    /// Rings for the first mail after an idle period.
    let activity = Signal()

    /// Shorter than the time after which the health report names a queue without progress.
    private static let maxWait = Duration.seconds(10)

    /// Records that a mail has arrived. An idle replica does not inspect its queues.
    func recordMail() {
        let wasIdle = isIdle
        state.withLock { ($0.hasNewMails, $0.lastMail) = (true, .now) }
        if wasIdle { activity.ring() }
    }

    /// Whether no mail is queued, and none has arrived for a while.
    var isIdle: Bool {
        state.withLock { state in
            if state.exists { return false }
            guard let lastMail = state.lastMail else { return true }
            return .now - lastMail > Self.maxWait
        }
    }

    /// Inspects the queues. The prefetch equals the number of workers, so a message is ready only if all are busy.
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
    /// - Returns: false if the backlog outlasts the wait, or the service shuts down.
    func waitUntilDrained() async -> Bool {
        let deadline = ContinuousClock.now + Self.maxWait
        while state.withLock({ $0.exists }) {
            if .now >= deadline || Task.isShuttingDownGracefully || Task.isCancelled { return false }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return true
    }
}
