import CarameloClient
import CarameloContract
import CarameloLocking

/// Checks whether the assistant is running. The result is cached, because open pages poll every few seconds.
final class AssistantPresence: Sendable {
    private let lastCheck = Locked<(isRunning: Bool, at: ContinuousClock.Instant)?>(nil)

    func isRunning(asking client: BookingClient) async -> Bool {
        if let lastCheck = lastCheck.withLock(\.self), lastCheck.at + .seconds(30) > .now { return lastCheck.isRunning }
        let isRunning = (try? await client.isConsumed(QueueName.assistantQuestions, within: .zero)) ?? false
        lastCheck.withLock { $0 = (isRunning, .now) }
        return isRunning
    }
}
