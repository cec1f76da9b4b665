import CarameloAMQP
import CarameloClient
import CarameloExperiments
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

    /// When a fault was last present; nil if none was observed.
    var lastFault: ContinuousClock.Instant? {
        let times = history?.incidents.filter(\.isFault).map { $0.ends ?? $0.begins }
        return times?.max().map { timeline.start + .seconds($0) }
    }

    var isIdle: Bool { recorded.withLock(\.isIdle) }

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
