import CarameloContract
import CarameloLocking

/// The time by PostgreSQL's clock, which gives all events their times. The clock of notifier's own node may differ.
final class DatabaseClock: Sendable {
    /// A time that the database's clock had reached when a reply arrived.
    private struct Reading: Sendable {
        let time: Timestamp
        let arrival: ContinuousClock.Instant

        func time(at instant: ContinuousClock.Instant) -> Timestamp {
            Timestamp(milliseconds: time.milliseconds + Int64((instant - arrival) / .milliseconds(1)))
        }
    }

    private let reading = Locked<Reading?>(nil)

    /// Records the time in a reply, which the database has read between the two instants. An earlier reading that agrees
    /// with the reply is kept, so that a delayed reply does not set the clock back.
    func record(_ time: Timestamp, askedAt start: ContinuousClock.Instant, arrival: ContinuousClock.Instant) {
        reading.withLock { reading in
            if let known = reading, known.time(at: start) <= time, time <= known.time(at: arrival) { return }
            reading = Reading(time: time, arrival: arrival)
        }
    }

    /// Until the first reading, the node's clock is used.
    func time(at instant: ContinuousClock.Instant) -> Timestamp {
        (reading.withLock { $0 } ?? Reading(time: .now, arrival: .now)).time(at: instant)
    }
}
