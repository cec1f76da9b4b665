import CarameloChecking
import CarameloExperiments
import CarameloLanguages
import CarameloLocking
import CarameloModel

extension Session {
    /// Samples the health, records the backlog every second, and prints the progress every five seconds, until the task
    /// is cancelled.
    /// - Parameter backlog: returns the number of waiting messages by queue, or nil while the broker does not respond.
    ///   Without it, the backlog comes from the health samples, which omit unacknowledged messages.
    package func watch(_ log: ProgressLog, backlog: (@Sendable () async -> [String: Int]?)? = nil) async {
        async let _ = healthWatch.run(setup.deployment == nil ? nil : log)
        var reported = 0
        var tick = 0
        while !Task.isCancelled {
            let waiting = await backlog?()
            let total = backlog == nil ? healthWatch.backlog : waiting?.values.reduce(0, +)
            timeline.record { $0.backlog = total }
            tick += 1
            if tick % 5 == 0 {
                let faults = timeline.timeline.faults
                let recent = faults.dropFirst(reported).map { "\($0.fault) \($0.target)" }.joined(separator: ", ")
                reported = faults.count
                let longest = waiting?.max { $0.value < $1.value }.map { " (\($0.key))" } ?? ""
                log.line(progress(backlog: total) + longest + wait(log) + (recent.isEmpty ? "" : "; " + recent))
            }
            try? await Task.sleep(for: .seconds(1))
        }
    }

    /// The number of requests that the broker has confirmed, and whose outcome has not arrived.
    var missingOutcomes: Int {
        let outcomes = probe.seen.outcomes
        return requests(onlyAcknowledged: true).count { outcomes[$0]?.decided == nil }
    }

    /// What the run waits for after the load, and until when; empty if nothing is missing.
    private func wait(_ log: ProgressLog) -> String {
        guard load.isComplete else { return "" }
        let (outcomes, replies) = (missingOutcomes, load.sent - load.entries.count)
        guard outcomes > 0 || replies > 0 else { return "" }
        let end = deadline.withLock { $0 }
        let limit = .now < end ? "until \(log.clock(at: end))" : "for the commands that are still in progress"
        return "; \(NumberFormat.count(outcomes, "outcome")) missing"
            + (replies > 0 ? ", \(NumberFormat.count(replies, "command")) unanswered" : "") + ", waiting \(limit)"
    }

    private func progress(backlog: Int?) -> String {
        let outcomes = timeline.timeline.seconds.reduce(0) { $0 + $1.outcomes }
        return [
            "\(NumberFormat.count(load.sent)) sent", "\(NumberFormat.count(load.confirmed)) confirmed by the broker",
            "\(NumberFormat.count(outcomes)) outcomes",
            "backlog \(backlog.map { NumberFormat.count($0) } ?? "unknown")",
        ].joined(separator: ", ")
    }
}
