import CarameloAMQP
import CarameloClient
import CarameloHarness
import CarameloHealth
import CarameloLanguages
import CarameloLocking

/// Samples the installation's health during a run, as the health page does.
final class HealthWatch: Sendable {
    private let addresses: [AMQPAddress]
    private let timeline: TimelineRecorder
    private let recorded = Locked(HealthHistory())

    init(_ addresses: [AMQPAddress], _ timeline: TimelineRecorder) {
        self.addresses = addresses
        self.timeline = timeline
    }

    /// Nil if no health query had a reply, for example because the login may not send such queries.
    var history: HealthHistory? { recorded.withLock { $0.lastReply == nil ? nil : $0 } }

    /// The latest total backlog; nil if it is unknown.
    var backlog: Int? { recorded.withLock(\.backlog) }

    /// Takes samples until the task is cancelled.
    /// - Parameter log: gets a line when an incident begins or ends.
    func run(_ log: ProgressLog?) async {
        // This needs a separate client, because the broker closes the channel after a forbidden query.
        let client = BookingClient(addresses: addresses, name: "caramelo-chaos-watch")
        var logged: [Incident] = []
        await HealthSampler(client, since: timeline.start).run { sample in
            recorded.withLock { $0.add(sample) }
            guard let log, let incidents = history?.incidents else { return true }
            for incident in incidents where !logged.contains(incident) {
                let outcome = incident.ends.flatMap(incident.outcome).map { ": " + $0(in: .english) }
                log.line("Observed: \(incident.text(in: .english))\(outcome ?? "")")
            }
            logged = incidents
            return true
        }
        await client.close()
    }
}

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
    mutating func recordMeasurements(of session: Session) {
        timeline = session.timeline.timeline
        let samples = session.latencies.samples(missing: isValid ? [] : session.requests(onlyAcknowledged: true))
        latency = Latency(of: samples)
        recordWaits(samples)
        if let history = session.healthWatch.history { record(history) }
    }

    mutating func record(_ history: HealthHistory) {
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
