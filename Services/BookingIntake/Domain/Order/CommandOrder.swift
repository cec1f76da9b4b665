/// Determines which earlier command a command must wait for.
///
/// A command waits for the last unfinished earlier command that changes one of its dependencies. Commands are numbered
/// by arrival, and wait only for lower numbers, so waits cannot form a cycle. A command of another batch counts as
/// unfinished until its row is deleted, which ensures that its events are also published first.
struct CommandOrder: Sendable {
    /// The numbers of the commands in this batch that have taken effect.
    var finished: Set<Int>
    /// The numbers of the commands that change each subject, by the subject's key.
    var commands: [String: [Int]] = [:]
    /// The predecessor of each waiting command in this batch, by command number.
    private var predecessors: [Int: Int] = [:]

    init(finished: Set<Int> = []) { self.finished = finished }

    /// Returns the number of the command that must finish first, or nil. If that command is itself waiting, its
    /// predecessor is returned instead, so that a chain of commands is woken together.
    /// - Parameter previous: an earlier command about the same subject, if the caller knows of such a command.
    mutating func predecessor(of number: Int, dependingOn subjects: [Subject], previous: Int? = nil) -> Int? {
        let earlier = subjects.flatMap { commands[$0.key] ?? [] } + (previous.map { [$0] } ?? [])
        let unfinished = earlier.filter { $0 < number && !finished.contains($0) }
        predecessors[number] = unfinished.map { predecessors[$0] ?? $0 }.max()
        return predecessors[number]
    }

    /// Records that a command has moved bookings to another flight. The other commands about these bookings then also
    /// count as commands about the passengers of that flight.
    mutating func recordMoves(of accessSet: AccessSet, in state: Reservations) {
        guard case .moved(let flight) = accessSet.seats else { return }
        let others = state.bookings(of: accessSet.writes).flatMap(\.subjects).flatMap { commands[$0.key] ?? [] }
        commands[Subject.passengers(flight: flight).key, default: []] += others
    }
}
