import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// What a command waits for. ``InboxMonitor`` makes the command due again.
enum WaitReason: Sendable {
    /// The request of a booking or group. It is not found once all requests up to a time are handled; ``WaitLimits``
    /// sets that time.
    case request(Subject, until: Timestamp? = nil)
    /// The outcome of a pending booking.
    case outcome(Subject)
    /// An earlier command that must take effect first.
    case predecessor(Int)
    /// See ``AccessSet/followsSchedules``.
    case schedules
    /// The next attempt, after an error or a refusal.
    case retry(milliseconds: Int, error: String, isRefusal: Bool)
    /// A replica that knows the command.
    case newerReplica
    /// A locked row. The command is tried again soon, which is not an attempt.
    case lock

    /// The SET list for the command's row. The previous release must know each value of `state`.
    func assignments(for entry: InboxEntry) -> PostgresStatement {
        func retry(in delay: Int) -> PostgresStatement {
            "state = 'retry', not_before = now() + \(delay)::int * interval '1 millisecond'"
        }
        return switch self {
        case .request(let subject, let end): "state = 'request', awaits = \(subject.key), not_before = \(time: end)"
        case .outcome(let subject): "state = 'outcome', awaits = \(subject.key)"
        case .predecessor(let number): "state = 'predecessor', behind = \(number)"
        case .schedules: "state = 'schedules', behind = NULL, not_before = stored_at"
        case .retry(let delay, let error, _):
            "\(retry(in: delay)), properties = \(StoredMessage(entry.delivery, failedWith: error).properties)"
        // With a fixed delay, the same replica could be the first to poll each time.
        case .newerReplica: retry(in: .random(in: 500...1_500))
        case .lock: retry(in: min(max(entry.age / 8, 20), 3_000))
        }
    }
}
