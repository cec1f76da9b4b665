import CarameloLocking

/// What this process has seen in the database. If the database lacks any of it, it has gone back in time.
final class HighWaterMark: Sendable {
    struct Snapshot: Sendable {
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

    private let state = Locked(Snapshot())

    /// Read it before the database, or a booking that was stored in between would seem lost.
    var snapshot: Snapshot { state.withLock { $0 } }

    func record(booking number: Int) { state.withLock { $0.booking = max($0.booking ?? 0, number) } }

    /// Once an epoch has begun, what was missing before it must not count again.
    func record(epoch: Int, beat: Int) {
        state.withLock { mark in
            mark = Snapshot(
                epoch: epoch, beat: beat, readAt: .now, booking: epoch == mark.epoch ? mark.booking : nil)
        }
    }
}
