/// The waiting times of the reconciliation.
struct ReconciliationPeriods: Sendable {
    /// Chunks that changed within this time are skipped, because their events may still be in flight.
    let quiet: Duration
    /// A rebuild that makes no progress for this long is requested again. The time is longer than any transaction of
    /// booking-intake.
    let stall: Duration
    /// Another installation in the same Redis database becomes evident within this time, which covers several
    /// checkpoints. `Scripts/series.lua` describes the rule.
    let observation: Duration

    /// - Parameter isFast: the setting `FAST_RETRY`, with which checkpoints arrive ten times as often.
    init(isFast: Bool) {
        quiet = .seconds(isFast ? 1 : 10)
        stall = .seconds(isFast ? 6 : 60)
        observation = .seconds(isFast ? 8 : 35)
    }
}
