import CarameloContract
import CarameloLocking

/// The time by PostgreSQL's clock, which gives all events their times. The clock of notifier's own node may differ.
final class DatabaseClock: Sendable {
    private let reading = Locked<(time: Timestamp, arrival: ContinuousClock.Instant)?>(nil)

    /// Records a time that has just arrived in a reply. The clock therefore lags by the reply's delay.
    func record(_ time: Timestamp) { reading.withLock { $0 = (time, .now) } }

    /// Until the first reading, the node's clock is used.
    func time(at instant: ContinuousClock.Instant) -> Timestamp {
        let (time, arrival) = reading.withLock { $0 } ?? (.now, .now)
        return Timestamp(milliseconds: time.milliseconds + Int64((instant - arrival) / .milliseconds(1)))
    }
}
