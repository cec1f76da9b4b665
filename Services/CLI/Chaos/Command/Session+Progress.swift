import CarameloHarness
import CarameloLanguages

extension Session {
    /// Samples the health, records the backlog every second, and prints the progress every five seconds, until the task
    /// is cancelled.
    /// - Parameter backlog: returns the number of waiting messages by queue, or nil while the broker does not respond.
    ///   Without it, the backlog comes from the health samples, which omit unacknowledged messages.
    func watch(_ log: ProgressLog, backlog: (@Sendable () async -> [String: Int]?)? = nil) async {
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
                log.line(progress(backlog: total) + longest + (recent.isEmpty ? "" : "; " + recent))
            }
            try? await Task.sleep(for: .seconds(1))
        }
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
