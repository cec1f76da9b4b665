import CarameloHealth
import CarameloLanguages

extension Verdict {
    /// A change that the health samples showed. Times are in seconds since the start.
    struct Observation: Codable, Sendable {
        /// The kind of change, such as `stopped`.
        var kind: String
        /// The affected service, step or server.
        var subject: String
        var begins: Double
        /// Nil if the change lasted until the end of the run.
        var ends: Double?
        var text: String
    }

    /// Adds what a run has measured over time. Call it after the findings are known.
    package mutating func recordMeasurements(of session: Session) {
        timeline = session.timeline.timeline
        let samples = session.latencies.samples(missing: isValid ? [] : session.requests(onlyAcknowledged: true))
        latency = Latency(of: samples)
        recordWaits(samples)
        if let history = session.healthWatch.history { record(history) }
    }

    private mutating func record(_ history: HealthHistory) {
        health = history
        observed = history.incidents.map { incident in
            let outcome = incident.outcome(at: history.latest?.time ?? 0).map { ": " + $0(in: .english) }
            return Observation(
                kind: incident.code, subject: incident.subject(in: .english), begins: incident.begins,
                ends: incident.ends, text: incident.text(in: .english) + (outcome ?? ""))
        }
        if setup.deployment != nil { counts.kills = history.endedReplicas }
    }
}
