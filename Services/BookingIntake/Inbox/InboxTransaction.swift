import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Executes commands of the inbox in one transaction, and stores what has become of each.
struct InboxTransaction: Sendable {
    typealias Step = (entry: InboxEntry, command: InboxCommand)

    /// Commands about bookings and groups, or one other command.
    let steps: [Step]
    let retrySchedule: RetryLadder
    /// Set if the only command has just failed with this error. The failure is stored, and nothing is executed.
    var error: String?

    /// How often a command without `reply_to` is retried if the destination or flight that it names is unknown.
    private static let maxRetriesOfRefusal = 3

    /// Another replica has executed some of the commands, after their claim had ended. It alone must go on: otherwise
    /// later events could be published before those that it holds.
    struct TakenOver: Error {}

    /// - Returns: the executions by number.
    /// - Throws: ``TakenOver``, and then nothing is executed.
    func run(in store: BookingStore) async throws -> [Int: Execution] {
        let executions = try await store.inTransaction { connection throws(PostgresError) in try run(on: connection) }
        guard let executions else { throw TakenOver() }
        return executions
    }

    private func run(on connection: isolated PostgresConnection) throws(PostgresError) -> [Int: Execution]? {
        try connection.lockInbox(isDurable: true)
        if steps.first?.command.subject?.isBatched == false {
            // With a very large flight, the work between two statements takes longer than the pool allows.
            try connection.execute(script: "SET LOCAL idle_in_transaction_session_timeout = '25s'")
        }
        let numbers = steps.map(\.entry.number)
        guard try connection.areDueInInbox(numbers) else { return nil }
        // Read this before the bookings: a request that was handled by then is among them.
        let drainedAt = try connection.drainedAt(QueueDrain.requestQueues)
        var locked = try LockedBookings(for: error == nil ? steps.map(\.command) : [], on: connection)
        let related = steps.flatMap { locked.subjects(relatedTo: $0.command.subject) }
        var waiting = try connection.firstInInbox(about: Set(related), except: numbers)
        var executions: [Int: Execution] = [:]
        for steps in InboxRound.split(steps, locked) {
            var round = try InboxRound(error == nil ? steps : [], locked, on: connection)
            for step in steps {
                let number = step.entry.number
                let predecessor = locked.subjects(relatedTo: step.command.subject).compactMap { waiting[$0] }.min()
                if case .cancelFlight = step.command, !step.entry.hasWaited {
                    // It doesn't wait for its turn first. So the waits of a backlog overlap, and don't add up.
                    executions[number] = .waits(.schedules(until: step.entry.storedAt))
                } else if let predecessor, predecessor < number {
                    executions[number] = .waits(.predecessor(predecessor))
                } else if let error {
                    executions[number] = retry(step.entry, after: error)
                } else if let executed = try round.execute(step, &locked, on: connection) {
                    executions[number] = resolve(executed, of: step, drainedAt: drainedAt)
                }
                if case .waits = executions[number], let subject = step.command.subject {
                    waiting[subject] = min(number, waiting[subject] ?? .max)
                }
            }
            executions.merge(try round.store(after: executions, &locked, on: connection)) { $1 }
        }
        try connection.storeInInbox(steps.compactMap { step in executions[step.entry.number].map { (step, $0) } })
        return executions
    }

    /// Limits how long a command waits for a booking, flight, destination or replica that may still come.
    private func resolve(_ execution: Execution, of step: Step, drainedAt: Timestamp?) -> Execution {
        let delivery = step.command.delivery ?? step.entry.delivery
        // A sender on another channel gets this long to send what is missing: 36 s, or a tenth with `FAST_RETRY`.
        let grace = retrySchedule.rungs.prefix(Self.maxRetriesOfRefusal).reduce(0) { $0 + $1.milliseconds }
        switch execution {
        case .waits(.request(let storedAt)):
            let deadline = Timestamp(milliseconds: storedAt.milliseconds + Int64(delivery.isReplay ? 0 : grace))
            guard let drainedAt, drainedAt > deadline else { return .waits(.request(until: deadline)) }
            return .reply(.notFound(step.command.subject))
        case .waits(.newerReplica)
        where delivery.isReplay || step.entry.age >= retrySchedule.unknownCommandMilliseconds:
            return .done(
                CommandResult(failure: DeadLetterReason.unknownCommand, "routing key '\(delivery.routingKey)'"))
        case .done(let result) where result.reply?.code == .unknownDestination || result.reply?.code == .unknownFlight:
            let isRetried = delivery.message.replyTo?.isEmpty != false && !delivery.isReplay
            // The time counts from its arrival. Otherwise the delays of all commands about one subject would add up.
            guard isRetried, step.entry.age < grace, delivery.attempts < Self.maxRetriesOfRefusal else {
                return execution
            }
            return retry(step.entry, after: result.reply?.detail ?? "")
        default:
            return execution
        }
    }

    /// The command keeps its place while it waits for its next attempt.
    private func retry(_ entry: InboxEntry, after error: String) -> Execution {
        guard !entry.delivery.isReplay, let delay = retrySchedule.rung(after: entry.delivery.attempts) else {
            return .done(CommandResult(failure: DeadLetterReason.exhausted, error))
        }
        return .waits(.retry(milliseconds: delay.milliseconds, error: error))
    }
}

extension Execution {
    /// The same, with these fields named in its reply.
    func ignoring(_ fields: [String]) -> Execution {
        guard case .done(var result) = self else { return self }
        result.reply = result.reply?.ignoring(fields)
        return .done(result)
    }
}

extension CommandReply {
    /// The refusal of a command whose booking or group is not stored, or is another publisher's.
    static func notFound(_ subject: Subject?) -> CommandReply {
        switch subject {
        case .booking(let id): .failed(.notFound, "no request \(id) is stored")
        case .group(let id): .failed(.notFound, "no group \(id) is stored")
        default: .failed(.notFound)
        }
    }
}
