import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Limits how long a command waits for a booking, flight, destination or replica that may still come.
struct WaitLimits: Sendable {
    let retrySchedule: RetrySchedule

    /// How often a command without `reply_to` is retried if the destination or flight that it names is unknown.
    private static let maxRetriesOfRefusal = 3

    /// - Parameter drainedAt: the time up to which all requests are handled.
    func apply(to execution: Execution, of claimed: ClaimedCommand, drainedAt: Timestamp?) -> Execution {
        let delivery = claimed.command.delivery ?? claimed.entry.delivery
        // A sender on another channel gets this long to send what is missing: 36 s, or a tenth with `FAST_RETRY`.
        let grace = retrySchedule.delays.prefix(Self.maxRetriesOfRefusal).reduce(0) { $0 + $1.milliseconds }
        switch execution {
        case .waits(.request(let subject, _)):
            let deadline = Timestamp(
                milliseconds: claimed.entry.storedAt.milliseconds + Int64(delivery.isReplay ? 0 : grace))
            guard let drainedAt, drainedAt > deadline else { return .waits(.request(subject, until: deadline)) }
            return .reply(.notFound(subject))
        case .waits(.newerReplica)
        where delivery.isReplay || claimed.entry.age >= retrySchedule.unknownCommandMilliseconds:
            return .done(
                CommandResult(failure: DeadLetterReason.unknownCommand, "routing key '\(delivery.routingKey)'"))
        case .done(let result) where result.reply?.code == .unknownDestination || result.reply?.code == .unknownFlight:
            let lacksReplyTo = delivery.message.replyTo?.isEmpty ?? true
            let isRetried = lacksReplyTo && !delivery.isReplay
            // The time counts from its arrival. Otherwise the delays of all commands about one subject would add up.
            guard isRetried, claimed.entry.age < grace, delivery.attempts < Self.maxRetriesOfRefusal else {
                return execution
            }
            return retry(claimed.entry, after: result.reply?.detail ?? "", isRefusal: true)
        default:
            return execution
        }
    }

    /// The command keeps its place while it waits for its next attempt.
    func retry(_ entry: InboxEntry, after error: String, isRefusal: Bool = false) -> Execution {
        guard !entry.delivery.isReplay, let delay = retrySchedule.delay(after: entry.delivery.attempts) else {
            return .done(CommandResult(failure: DeadLetterReason.exhausted, error))
        }
        return .waits(.retry(milliseconds: delay.milliseconds, error: error, isRefusal: isRefusal))
    }
}
