/// The rule of order: a command waits behind the last unfinished earlier command that changes one of its
/// dependencies. Commands are numbered by arrival, and wait only for lower numbers, so waits cannot form a cycle.
///
/// A command of another batch is unfinished until its row is deleted, so that its events are published first, too.
struct CommandOrder: Sendable {
    /// The commands of the batch that have taken effect.
    var finished: Set<Int>
    /// The commands that change each subject, by the subject's key.
    var commands: [String: [Int]] = [:]
    /// For each command of the batch that waits behind another, the number of that other command.
    private var predecessors: [Int: Int] = [:]

    init(finished: Set<Int> = []) { self.finished = finished }

    /// Finds the command behind which a command must wait. Commands in a row wait behind the same command, and
    /// therefore wake together.
    /// - Parameter previous: an earlier command about the same subject, if the caller knows of one.
    mutating func predecessor(of number: Int, dependingOn subjects: [Subject], previous: Int? = nil) -> Int? {
        let earlier = subjects.flatMap { commands[$0.key] ?? [] } + (previous.map { [$0] } ?? [])
        let unfinished = earlier.filter { $0 < number && !finished.contains($0) }
        predecessors[number] = unfinished.map { predecessors[$0] ?? $0 }.max()
        return predecessors[number]
    }

    /// After a command has moved bookings, their other commands count among those of the new flight's passengers.
    mutating func recordMoves(of accessSet: AccessSet, in state: Reservations) {
        guard case .moved(let flight) = accessSet.seats else { return }
        let others = state.bookings(of: accessSet.writes).flatMap(\.subjects).flatMap { commands[$0.key] ?? [] }
        commands[Subject.passengers(flight: flight).key, default: []] += others
    }
}
