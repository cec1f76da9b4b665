import CarameloContract

/// Detects that the broker has lost the store of dead letters, and therefore probably all of its data.
///
/// Each compaction begins a generation that names its predecessor. A further generation without a predecessor means
/// that the registry was empty.
struct StoreLossDetector {
    private var latest: LogGeneration?
    private var noticedAt: ContinuousClock.Instant?

    mutating func record(_ generation: LogGeneration, at now: ContinuousClock.Instant = .now) {
        if let latest, generation.after.isEmpty, generation.queue != latest.queue { noticedAt = now }
        latest = generation
    }

    /// Nil without a recent loss.
    func warning(at now: ContinuousClock.Instant = .now) -> String? {
        guard let noticedAt, now - noticedAt < .seconds(ServiceHealth.Loss.reportedSeconds) else { return nil }
        return "the broker has returned without its data; see docs/operating/broker-loss.md"
    }
}
