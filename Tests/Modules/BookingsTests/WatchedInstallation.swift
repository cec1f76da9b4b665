import CarameloClient
import CarameloContract
import CarameloLanguages

@testable import CarameloHealth

/// A model of an installation that replies to the sampler's queries, on a clock that advances a second at a time.
struct WatchedInstallation {
    struct Replica {
        let id: String
        let start: Double
        var isFrozen = false
        /// Whether the replica's replies are held back until ``deliverLateReplies()``.
        var isLate = false
        var isStopping = false
        var isStarting = false
        var delay: Int?
        var lostConnections = 0
    }

    var replicas: [HealthReporter: [Replica]] = [:]
    var isBrokerDown = false
    var isDatabaseDown = false
    /// The bookings that each replica of booking-intake has confirmed stop growing at this time.
    var lastConfirmation = Double.infinity
    /// A queue that no replica consumes.
    var unconsumedQueue: String?
    var missingQueue: String?
    /// The number of consumers that the counts report for each queue of pricing, if the counts are outdated.
    var outdatedPricingCount: Int?
    /// The messages a second that each replica of pricing handles.
    static let pricingRate = 20
    private(set) var history = HealthHistory()
    private(set) var time = 0.0
    /// The queries that frozen replicas have received.
    private var unanswered: [(HealthReporter, askedAt: Double)] = []
    private var late: [(HealthReporter, ServiceHealth, askedAt: Double)] = []
    private var recent = RecentReplies(at: 0)

    /// Watches two replicas of each required service.
    /// - Parameter frozen: a service whose replicas are frozen before the watch begins.
    init(frozen: HealthReporter? = nil, seconds: Int = 5) {
        for service in HealthReporter.allCases where service != .assistant {
            replicas[service] = (1...2).map {
                Replica(id: "\(service) \($0)", start: -100, isFrozen: service == frozen)
            }
        }
        watch(seconds: seconds)
    }

    mutating func start(_ service: HealthReporter) {
        replicas[service, default: []].append(Replica(id: "\(service) at \(time)", start: time - 0.2))
    }

    /// Shuts the oldest replica down in an orderly way.
    mutating func stop(_ service: HealthReporter) {
        replicas[service]?[0].isStopping = true
        watch(seconds: 2)
        replicas[service]?.removeFirst()
    }

    mutating func deliverLateReplies() {
        for (service, health, askedAt) in late {
            recent.record(.success(health), of: service, askedAt: askedAt, at: time)
        }
        late = []
        if let sample = recent.sample(at: time) { history.add(sample) }
    }

    /// The hosts and states in the page's list of a service's replicas.
    func listed(_ service: HealthReporter) -> [String]? {
        report.replicasByService.first { $0.service == service.rawValue }?.replicas.map {
            "\($0.host ?? "?"): \($0.state)"
        }
    }

    mutating func watch(seconds: Int) {
        for _ in 0..<seconds {
            var turns: [HealthReporter: Int] = [:]
            for (service, query) in recent.queries(at: time) {
                let all = replicas[service] ?? []
                guard !all.isEmpty, !isBrokerDown else {
                    recent.record(.failure(.noAnswer("reply", within: .zero)), of: service, askedAt: time, at: time)
                    continue
                }
                // The broker's round-robin does not restart with each round.
                let replica = all[(Int(time) + turns[service, default: 0]) % all.count]
                turns[service, default: 0] += 1
                if replica.isFrozen {
                    unanswered.append((service, time))
                } else if replica.isLate {
                    late.append((service, reply(of: replica, service, to: query), time))
                } else {
                    recent.record(
                        .success(reply(of: replica, service, to: query)), of: service, askedAt: time, at: time + 0.1)
                }
            }
            for (service, askedAt) in unanswered where time - askedAt == RecentReplies.timeout {
                recent.record(.failure(.noAnswer("reply", within: .zero)), of: service, askedAt: askedAt, at: time)
            }
            if let sample = recent.sample(at: time + 0.5) { history.add(sample) }
            time += 1
        }
    }

    /// The incidents as the page words them.
    var incidents: [String] {
        history.incidents.map { incident in
            let outcome = incident.outcome(at: time - 0.5).map { ": " + $0(in: .english) }
            return incident.text(in: .english) + (outcome ?? "")
        }
    }

    var report: HealthReport { HealthReport(history.latest?.replies ?? HealthReplies(), in: .english) }

    var problems: [String] { report.findings.filter { $0.level == .problem }.map(\.code) }

    func latest(_ measure: HealthHistory.Measure) -> Double? { history.current(measure) }

    private func reply(of replica: Replica, _ service: HealthReporter, to query: HealthQuery) -> ServiceHealth {
        var health = ServiceHealth(of: service)
        let uptime = time - replica.start
        let handled = service == .pricing ? [QueueName.pricingAccepted: Int(uptime) * Self.pricingRate] : [:]
        health.replica = .init(id: replica.id, uptime: Int(uptime * 1_000), handled: handled)
        health.replica?.host = replica.id
        health.replica?.isStarting = replica.isStarting
        health.replica?.delay = replica.delay
        health.replica?.isStopping = replica.isStopping
        health.replica?.lostConnections = replica.lostConnections
        guard service.hasServer else { return health }
        health.missing = missingQueue.map { [$0] }
        if service == .bookingIntake {
            let seconds = Int(min(time, lastConfirmation) - replica.start)
            health.replica?.confirmations = .init(count: 3 * seconds, milliseconds: 120 * seconds)
        }
        let problem = service == .bookingIntake && isDatabaseDown ? "it does not answer" : nil
        health.dependencies = [ServiceHealth.Dependency("server", problem: problem)]
        if query.omitsQueues != true { health.queues = queues }
        return health
    }

    private static let queueNames = Topology(retrySchedule: RetrySchedule(fast: false)).queues.map(\.name)

    private var queues: [ServiceHealth.Queue] {
        Self.queueNames.filter { !Topology.isStorage($0) }.map { name in
            let service =
                name.hasSuffix(".quarantine") || name == unconsumedQueue
                ? nil : HealthReporter(rawValue: HealthStep.service(consuming: name))
            let isHealthQueue = service.map(QueueName.health) == name
            let consumers = service.flatMap { replicas[$0] }?.count { isHealthQueue || !$0.isStarting } ?? 0
            let outdated = service == .pricing ? outdatedPricingCount : nil
            return ServiceHealth.Queue(name, messages: 0, consumers: outdated ?? consumers)
        }
    }
}
