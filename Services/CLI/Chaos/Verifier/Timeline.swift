import CarameloLocking

/// The rates, backlog and faults of a run over time, for the report's plot. Times are in seconds since the start.
package struct Timeline: Codable, Sendable {
    struct Second: Codable, Sendable {
        /// Commands that the broker confirmed to the client.
        var confirmed = 0
        /// Outcomes and cancellations seen for the first time.
        var outcomes = 0
        /// The number of messages in all work queues; nil if it is unknown.
        var backlog: Int?
        /// The longest wait, in seconds, among the bookings that were waiting in this second; nil if there were none.
        var longestWait: Double?
    }
    /// A fault from its injection to its end. A kill has no length.
    package struct Span: Codable, Sendable {
        /// The fault's name, as given to `--faults`.
        package var fault: String
        /// The affected part, such as `pricing` or `rabbitmq`.
        package var target: String
        var begins: Double
        var ends: Double
        /// The waits of the bookings that were requested during the fault; nil until the run is over.
        var waits: Waits?

        /// The whole seconds that the fault overlaps.
        var seconds: ClosedRange<Int> { Int(begins)...Int(ends) }
    }

    var seconds: [Second] = []
    /// The faults, sorted by their start.
    package var faults: [Span] = []
    /// When all injected faults were repaired; against an installation, when all commands were sent.
    var healed: Double?
    /// When all work was done.
    var quiet: Double?
}

/// Records a timeline from several tasks.
package final class TimelineRecorder: Sendable {
    package let start = ContinuousClock.now
    private let recorded = Locked(Timeline())

    package var timeline: Timeline { recorded.withLock { $0 } }

    package var now: Double { (ContinuousClock.now - start) / .seconds(1) }

    /// Changes the record of the current second.
    func record(_ change: (inout Timeline.Second) -> Void) {
        let index = Int(now)
        recorded.withLock { timeline in
            while timeline.seconds.count <= index { timeline.seconds.append(.init()) }
            change(&timeline.seconds[index])
        }
    }

    /// Records a fault that began at `begins` and ends now.
    package func record(_ fault: String, of target: String, since begins: Double) {
        let span = Timeline.Span(fault: fault, target: target, begins: begins, ends: now)
        recorded.withLock { timeline in
            let index = timeline.faults.lastIndex { $0.begins <= begins }.map { $0 + 1 } ?? 0
            timeline.faults.insert(span, at: index)
        }
    }

    package func recordHealed() { recorded.withLock { $0.healed = now } }

    package func recordQuiet() { recorded.withLock { $0.quiet = now } }
}
