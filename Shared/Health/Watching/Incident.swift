import CarameloContract
import CarameloLanguages

/// A change that was observed in an installation. Times are seconds since the watch began.
package struct Incident: Sendable, Equatable {
    package enum Kind: Sendable, Hashable {
        /// No replica of a required service is connected.
        case stopped(HealthReporter)
        /// Replicas have disconnected without announcing a shutdown.
        case replicasLost(HealthReporter)
        case replicasAdded(HealthReporter)
        /// Replicas have shut down in an orderly way.
        case replicasRemoved(HealthReporter)
        /// A replica was lost, and a new replica has taken its place before the next sample.
        case replicaReplaced(HealthReporter)
        /// Like ``replicaReplaced(_:)``, but after an orderly shutdown.
        case replicaRolled(HealthReporter)
        /// A replica is connected, but does not reply.
        case silent(HealthReporter)
        /// A replica cannot start or work, unlike the other replicas of its service.
        case replicaFailed(HealthReporter)
        case replicaSlow(HealthReporter)
        /// A step does not work, although its service replies and its server works.
        case stalled(HealthStep)
        case serverFailed(HealthReporter)
        case topologyMissing
        /// No service replies.
        case noReplies
        /// The broker is unreachable, blocks publishers, or has closed the connections of several services.
        case brokerFailed
    }

    package internal(set) var kind: Kind
    package let begins: Double
    /// Nil while the incident lasts.
    package var ends: Double?
    /// The number of replicas before and after the change, if it changed that number.
    var before: Int?
    var after: Int?
    /// Whether the incident ended only because another fault of its service began.
    var isSuperseded = false
    /// How often the fault has occurred in quick succession, as in a crash loop.
    var occurrences = 1

    /// A fault lasts until it is ended. Other changes have no duration.
    init(_ kind: Kind, at time: Double, before: Int? = nil, after: Int? = nil) {
        self.kind = kind
        self.before = before
        self.after = after
        begins = time
        if !isFault { ends = time }
    }

    /// The service that the incident concerns; nil if it concerns the whole installation.
    var service: HealthReporter? { kind.service }

    /// Whether the incident is anything other than an orderly start or stop.
    package var isFault: Bool {
        switch kind {
        case .replicasAdded, .replicasRemoved, .replicaRolled: false
        default: true
        }
    }

    var isLoss: Bool { if case .replicasLost = kind { true } else { false } }

    /// Whether the incident is a fault of this step, of its service or of that service's server.
    func affects(_ step: HealthStep) -> Bool {
        if case .stalled(let stalled) = kind { return stalled == step }
        return isFault && service != nil && service == step.reporter
    }

    /// The kind's name, for scripts.
    package var code: String {
        switch kind {
        case .stopped: "stopped"
        case .replicasLost: "replicas-lost"
        case .replicasAdded: "replicas-added"
        case .replicasRemoved: "replicas-removed"
        case .replicaReplaced: "replica-replaced"
        case .replicaRolled: "replica-rolled"
        case .silent: "no-reply"
        case .replicaFailed: "replica-failed"
        case .replicaSlow: "replica-slow"
        case .topologyMissing: "topology-missing"
        case .stalled: "stalled"
        case .serverFailed: "server-failed"
        case .noReplies, .brokerFailed: "nobody-replies"
        }
    }

    /// The name of the affected service, step or server.
    package var subject: LocalizedText {
        switch kind {
        case .stalled(let step): step.name
        case .serverFailed(let service): service.server
        case .brokerFailed, .topologyMissing: "RabbitMQ"
        default: service.map { LocalizedText(stringLiteral: $0.rawValue) } ?? LocalizedText("all", "todos")
        }
    }

    /// What happened, such as `pricing stopped (2 → 0 replicas)`.
    package var text: LocalizedText {
        let isOne = abs((before ?? 0) - (after ?? 0)) == 1
        let replicas = isOne ? LocalizedText("a replica", "una réplica") : LocalizedText("replicas", "réplicas")
        var event =
            switch kind {
            case .stopped: subject + LocalizedText(" stopped", " se detuvo")
            case .replicasLost: subject + LocalizedText(" lost ", " perdió ") + replicas
            case .replicasAdded: subject + LocalizedText(" gained ", " ganó ") + replicas
            case .replicaReplaced:
                subject + LocalizedText(" lost a replica, which restarted", " perdió una réplica, que se reinició")
            case .replicasRemoved: subject + LocalizedText(" shut down ", " retiró ") + replicas
            case .replicaRolled: subject + LocalizedText(" replaced a replica", " reemplazó una réplica")
            case .silent: subject + LocalizedText(": a replica stopped replying", ": una réplica dejó de responder")
            case .replicaFailed: subject + LocalizedText(": a replica cannot work", ": una réplica no puede trabajar")
            case .replicaSlow: subject + LocalizedText(": a replica is slow", ": una réplica está lenta")
            case .topologyMissing: LocalizedText("a queue or an exchange is missing", "falta una cola o un exchange")
            case .stalled: LocalizedText("the step ", "el paso ") + subject + LocalizedText(" stalled", " se atascó")
            case .serverFailed, .brokerFailed: subject + LocalizedText(" failed", " falló")
            case .noReplies:
                LocalizedText(
                    "RabbitMQ or all services stopped replying", "RabbitMQ o todos los servicios no responden")
            }
        if occurrences > 1 { event = event + LocalizedText(" \(occurrences) times", " \(occurrences) veces") }
        guard let before, let after else { return event }
        let counts = "\(before) → \(after)"
        guard case .stopped = kind else { return event + LocalizedText(" (\(counts))", " (\(counts))") }
        return event + LocalizedText(" (\(counts) replicas)", " (\(counts) réplicas)")
    }

    /// Whether the installation has recovered by `time`; nil for an incident without a duration.
    package func outcome(at time: Double) -> LocalizedText? {
        if ends == begins { return nil }
        let length = durationText(seconds: Int(((ends ?? time) - begins).rounded()))
        if isSuperseded { return LocalizedText("lasted \(length)", "duró \(length)") }
        if ends != nil { return LocalizedText("recovered after \(length)", "se recuperó tras \(length)") }
        if isLoss {
            return LocalizedText("not replaced for \(length)", "sin reemplazo hace \(length)")
        }
        return LocalizedText("not recovered for \(length)", "sin recuperarse hace \(length)")
    }
}

extension Incident.Kind {
    var service: HealthReporter? {
        switch self {
        case .stopped(let service), .replicasLost(let service), .replicasAdded(let service),
            .replicasRemoved(let service), .replicaRolled(let service), .replicaReplaced(let service),
            .silent(let service), .replicaFailed(let service), .replicaSlow(let service), .serverFailed(let service):
            service
        case .stalled(let step): step.reporter
        case .topologyMissing, .noReplies, .brokerFailed: nil
        }
    }
}
