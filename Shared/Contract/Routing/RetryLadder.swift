/// The retry schedule under its released names. Caramelo itself uses the internal type `RetrySchedule`.
public struct RetryLadder: Sendable {
    /// A delay before a further attempt.
    public struct Rung: Sendable {
        /// The name of the delay's exchange and queue, such as `retry.5s`.
        public let name: String
        /// The delay in milliseconds.
        public let milliseconds: Int

        fileprivate init(_ delay: RetrySchedule.Delay) {
            name = delay.name
            milliseconds = delay.milliseconds
        }
    }

    fileprivate let schedule: RetrySchedule

    /// Creates the normal schedule, or with `fast` the schedule of `FAST_RETRY`, in which every delay is a tenth.
    public init(fast: Bool) { schedule = RetrySchedule(fast: fast) }

    /// The delays, shortest first.
    public var rungs: [Rung] { schedule.delays.map(Rung.init) }

    /// Returns the next delay for a message that has failed `attempts` times before, or `nil` after the last delay.
    /// With `forDays`, the last delay repeats for five days.
    public func rung(after attempts: Int, forDays: Bool = false) -> Rung? {
        schedule.delay(after: attempts, forDays: forDays).map(Rung.init)
    }
}

extension Topology {
    /// Creates the topology with a queue for each delay of a retry schedule.
    /// - Parameters:
    ///   - ladder: the retry schedule.
    ///   - isOperators: whether an operator declares the topology instead of the services.
    public init(ladder: RetryLadder, isOperators: Bool = false) {
        self.init(retrySchedule: ladder.schedule, isOperators: isOperators)
    }
}
