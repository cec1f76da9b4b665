import CarameloLocking

/// What this process has seen in the database. If the database lacks any of it, it has gone back in time.
final class Witness: Sendable {
    struct Memory: Sendable {
        /// The latest row of `epochs`; 0 for none.
        var epoch = 0
        var beat = 0
        /// When it read that heartbeat; nil before the first.
        var readAt: ContinuousClock.Instant?
        /// The highest number of a booking that it has stored.
        var booking: Int?

        /// How long ago it last saw the database; nil if it never has.
        var age: Duration? { readAt.map { .now - $0 } }

        /// Whether it saw the database so lately that nobody can have worked with another copy meanwhile.
        var isFresh: Bool { age.map { $0 < .seconds(60) } ?? false }
    }

    private let state = Locked(Memory())

    /// Read it before the database, or a booking that was stored in between would seem lost.
    var memory: Memory { state.withLock { $0 } }

    func saw(booking number: Int) { state.withLock { $0.booking = max($0.booking ?? 0, number) } }

    /// Once an epoch has begun, what was missing before it must not count again.
    func saw(epoch: Int, beat: Int) {
        state.withLock { memory in
            memory = Memory(
                epoch: epoch, beat: beat, readAt: .now, booking: epoch == memory.epoch ? memory.booking : nil)
        }
    }
}
