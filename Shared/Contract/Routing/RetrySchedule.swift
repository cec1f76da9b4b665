/// The increasing delays before further attempts to handle a message.
///
/// Each delay has its own queue, named after it. The broker expires messages only at the head of a queue, so in a
/// shared queue a short delay would wait behind a long one.
package struct RetrySchedule: Sendable {
    package struct Delay: Sendable {
        /// The name of the delay's exchange and queue, such as `retry.5s`.
        package let name: String
        /// The delay in milliseconds.
        package let milliseconds: Int
    }

    /// The delays, shortest first: 1 s, 5 s, 30 s, 2 min and 10 min.
    package let delays: [Delay]

    /// - Parameter fast: whether every delay is a tenth (`FAST_RETRY`).
    package init(fast: Bool) {
        delays =
            fast
            ? [("100ms", 100), ("500ms", 500), ("3s", 3_000), ("12s", 12_000), ("1min", 60_000)].map(Self.delay)
            : [("1s", 1_000), ("5s", 5_000), ("30s", 30_000), ("2min", 120_000), ("10min", 600_000)].map(Self.delay)
    }

    private static func delay(_ name: String, _ milliseconds: Int) -> Delay {
        Delay(name: "retry." + name, milliseconds: milliseconds)
    }

    /// How often the last delay repeats for a message that is retried for days: five days in all, or half a day with
    /// `FAST_RETRY`.
    private static let maxRepeatsOfLastDelay = 720

    /// The next delay for a message that has failed `attempts` times before; `nil` after the last.
    /// - Parameter forDays: whether the last delay repeats.
    package func delay(after attempts: Int, forDays: Bool = false) -> Delay? {
        if delays.indices.contains(attempts) { return delays[attempts] }
        return forDays && attempts < delays.count + Self.maxRepeatsOfLastDelay ? delays.last : nil
    }
}
