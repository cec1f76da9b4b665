import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// What a cancellation or a change will do.
enum Decision {
    /// It has nothing to store: it is refused, is a duplicate, or waits.
    case ends(Execution)
    case cancels(Cancellation)
    case amends(Amendment)
}

/// Consecutive commands of a transaction that are about different bookings.
///
/// All that they share is seats, and ``LockedFlights`` counts those. So cancellations and changes are decided one by
/// one, in their order, and then stored together. That takes a few statements for the round instead of for each.
struct InboxRound {
    private let earlier: EarlierChanges
    private var repeatable: RepeatableCommands
    private var cancellations: [Cancellation] = []
    private var amendments: [Amendment] = []

    /// Begins a new round at each command about a booking that the current round has.
    static func split(_ steps: [Step], _ locked: LockedBookings) -> [[Step]] {
        var rounds: [[Step]] = [[]]
        var current: Set<String> = []
        for step in steps {
            let requestIDs = locked.requestIDs(of: step.command.subject)
            if !current.isDisjoint(with: requestIDs) {
                rounds.append([])
                current = []
            }
            rounds[rounds.count - 1].append(step)
            current.formUnion(requestIDs)
        }
        return rounds
    }

    init(
        _ steps: [Step], _ locked: LockedBookings, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let changes = steps.compactMap { if case .change(let change) = $0.command { change } else { nil } }
        repeatable = RepeatableCommands(steps.map(\.command), on: connection)
        earlier = try EarlierChanges(than: changes, locked, on: connection)
        try repeatable.load(on: connection)
    }

    /// - Returns: `nil` if the command is left to ``store(after:_:on:)``.
    mutating func execute(
        _ step: Step, _ locked: inout LockedBookings, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Execution? {
        let unknown = Execution.waits(.request(until: step.entry.storedAt))
        let superseded = repeatable.supersededFields(of: step.entry.number)
        switch step.command {
        case .cancel(let command): return keep(locked.decide(command) ?? .ends(unknown))
        case .cancelGroup(let command): return keep(locked.decide(command) ?? .ends(unknown))
        case .change(let command):
            return keep(locked.decide(command, after: earlier, superseded: superseded) ?? .ends(unknown))
        case .comment(let command):
            let execution = connection.comment(command, locked, isSuperseded: !superseded.isEmpty)
            return execution?.ignoring(command.ignored) ?? unknown
        case .setDestination(let command): return try connection.set(command).ignoring(command.ignored)
        case .schedule(let command): return try connection.schedule(command).ignoring(command.ignored)
        case .cancelFlight(let command): return try connection.cancelFlight(command).ignoring(command.ignored)
        case .forget(let command): return try connection.erase(command)
        case .unknown: return .waits(.newerReplica)
        case .refused: return .done(CommandResult())
        case .poison:
            let detail = "its consumer died or hung over it \(InboxEntry.maxStarts) times"
            return .done(CommandResult(failure: DeadLetterReason.killedConsumer, detail))
        }
    }

    /// Stores the cancellations and changes, except for their seats.
    /// - Parameter executions: the results of the round's other commands.
    /// - Returns: their executions by number.
    func store(
        after executions: [Int: Execution], _ locked: inout LockedBookings, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [Int: Execution] {
        var results = try connection.store(cancellations, &locked)
        results.merge(try connection.store(amendments, &locked)) { $1 }
        for amendment in amendments {
            try repeatable.supersede(amendment.change.givenFields, by: amendment.command.delivery.id, on: connection)
        }
        try repeatable.store(executions, locked, on: connection)
        return results.mapValues(Execution.done)
    }

    private mutating func keep(_ decision: Decision) -> Execution? {
        switch decision {
        case .ends(let execution): return execution
        case .cancels(let cancellation): cancellations.append(cancellation)
        case .amends(let amendment): amendments.append(amendment)
        }
        return nil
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
