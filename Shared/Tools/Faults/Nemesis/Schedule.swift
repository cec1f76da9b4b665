import CarameloChecking
import CarameloContract
import CarameloHarness
import CarameloRandom
import CarameloRuntime

/// The faults of a run with their times and targets, determined by the seed alone.
struct Schedule: Sendable {
    struct Step: Sendable {
        let fault: Fault
        let target: Target
        /// The start, in seconds since the start of the run. The step begins later if the previous step took too long.
        let begins: Double
        /// Duration in seconds.
        let length: Double
    }
    /// The part that a fault affects.
    enum Target: Sendable, CustomStringConvertible {
        case replicas([Supervisor.Replica])
        case service(String)
        /// A replica, and the seconds by which its clock jumps.
        case clock(Supervisor.Replica, Int)
        case network(Route, Proxy.Network)
        /// The replica of the route's service that is the busiest when the fault begins.
        case busiest(Route, Proxy.Network)
        case queue(String)
        case exchange(String)
        case server(String)
        /// A node of the broker's cluster, numbered from 1.
        case node(Int)

        var description: String {
            switch self {
            case .replicas(let replicas): replicas.map(\.description).joined(separator: " ")
            case .service(let name), .queue(let name), .exchange(let name), .server(let name): name
            case .node(let number): "node \(number)"
            case .clock(let replica, let seconds): "\(replica) by \(seconds) s"
            case .network(let route, let network): "\(route), \(network)"
            case .busiest(let route, let network): "the busiest \(route), \(network)"
            }
        }
    }

    /// The steps of each lane in their order.
    let lanes: [[Step]]

    /// - Parameters:
    ///   - seconds: the length of the run.
    ///   - replicas: the number of replicas of each service.
    ///   - areRare: whether to pause for minutes between the faults of a lane.
    init(
        faults: Set<Fault>, seed: UInt64, seconds: Double, replicas: Int, hasCluster: Bool = false,
        areRare: Bool = false
    ) {
        lanes = Fault.Lane.allCases.map { lane in
            // Each lane has its own random generator, so that it does not depend on the other lanes.
            let random = SeededGenerator(seed: seed &+ lane.rawValue &* 0x1_0000_0001)
            var planner = LanePlanner(
                random: random, seconds: seconds, replicas: replicas, hasCluster: hasCluster, areRare: areRare)
            let chosen = Fault.allCases.filter { $0.lane == lane && faults.contains($0) }
            // Each round repeats `listener-refuses` once for every exchange.
            let round = chosen.flatMap {
                repeatElement($0, count: $0 == .listenerRefuses ? LanePlanner.exchanges.count : 1)
            }
            return planner.steps(of: round, lane)
        }
    }

    /// The targets of the fault `queue-deleted`.
    var deletedQueues: Set<String> {
        Set(lanes.joined().compactMap { if case .queue(let name) = $0.target { name } else { nil } })
    }

    /// One line of text for each step, sorted by time.
    var lines: [String] {
        lanes.flatMap { $0 }.sorted { $0.begins < $1.begins }.map { step in
            let length = step.length > 0 ? " for \(tenths(step.length)) s" : ""
            return "\(tenths(step.begins)) s  \(step.fault.rawValue): \(step.target)\(length)"
        }
    }

    private func tenths(_ seconds: Double) -> String { "\((seconds * 10).rounded() / 10)" }
}

/// Chooses the times, durations and targets of the faults in one lane.
private struct LanePlanner {
    var random: SeededGenerator
    let seconds: Double
    let replicas: Int
    let hasCluster: Bool
    let areRare: Bool
    /// The remaining targets of the current round of `cut-off` faults.
    var cuts: [Schedule.Target] = []
    /// The number of targets chosen so far, for each fault that cycles through its targets.
    var cursors: [Fault: Int] = [:]

    /// The exchanges that listeners bind to. The customer events come first, because most customers register early in a
    /// run.
    static let exchanges = [
        Exchange.customerEvents, Exchange.bookingOutcomes, Exchange.bookingNotifications, Exchange.bookings,
    ]

    /// Repeats all faults, in a new order each time, until the time is used up.
    mutating func steps(of faults: [Fault], _ lane: Fault.Lane) -> [Schedule.Step] {
        let usualPauses: ClosedRange<Double> = lane == .kills ? 3...12 : 1...max(1, min(8, seconds / 120))
        let pauses: ClosedRange<Double> = areRare ? 120...360 : usualPauses
        var steps: [Schedule.Step] = []
        var next = 2.0
        while true {
            let count = steps.count
            for fault in faults.shuffled(using: &random) where fault.length.lowerBound <= seconds / 4 {
                let length = Double.random(in: fault.length(inRunOf: seconds), using: &random)
                let target = target(of: fault)
                guard next + length + fault.overhead < seconds else { continue }
                steps.append(.init(fault: fault, target: target, begins: next, length: length))
                next += length + fault.overhead + Double.random(in: pauses, using: &random)
            }
            if steps.count == count { return steps }
        }
    }

    private mutating func target(of fault: Fault) -> Schedule.Target {
        switch fault {
        case .powerCut where hasCluster, .rabbitmqKilled where hasCluster: .node(random.number(1...3))
        case .rabbitmqStopped where hasCluster: .node(next(of: [1, 2, 3], for: fault))
        case .listenerRefuses: .exchange(next(of: Self.exchanges, for: fault))
        case .kill, .killAgain, .freeze: .replicas([replica(of: service())])
        case .killAll: .replicas(all(of: service()))
        case .killSeveral: .replicas(services(random.number(2...4)).map { replica(of: $0) })
        case .gaps: .service("all")
        case .rollingRestart, .replicaStarved: .service(service())
        case .replicaSlow: .busiest(route(), .slow(500))
        case .replicaStuck: .service(one(of: Route.toStores).service)
        case .clock: .clock(replica(of: service()), one(of: [-86_400, -3_600, -90, 90, 3_600, 86_400 * 40]))
        case .networkCut: .network(route(), .cut)
        case .networkOneWay:
            .network(route(), .blocked(one(of: [[.toServer], [.toService], [.toServer, .toService]])))
        case .networkSlow: .network(route(), .slow(one(of: [100, 300, 1_000])))
        case .networkHalfOpen: .network(route(), .halfOpen)
        case .networkRefused: .network(route(), one(of: [.refusing, .swallowing]))
        case .cutOff: nextCut()
        case .queueDeleted: .queue(one(of: Self.queues))
        case .rabbitmqStopped, .rabbitmqKilled, .rabbitmqMemory, .rabbitmqDisk, .connectionsClosed: .server("rabbitmq")
        case .postgresKilled, .postgresRestarted, .postgresFull, .postgresLocked, .postgresFrozen, .postgresFailover,
            .postgresDumped, .postgresPublished, .rowLocked, .postgresScarce:
            .server("postgres")
        case .redisKilled, .redisRestarted, .redisWiped: .server("redis")
        case .standbyAbsent: .server("standby")
        case .powerCut: .server("all")
        }
    }

    private mutating func next<Element>(of elements: [Element], for fault: Fault) -> Element {
        defer { cursors[fault, default: 0] += 1 }
        return elements[cursors[fault, default: 0] % elements.count]
    }

    /// Returns the next target of `cut-off`. Each round of four cuts disconnects both services, once with resets and
    /// once silently. The first cut affects booking-intake, because bookings wait for that service.
    private mutating func nextCut() -> Schedule.Target {
        if cuts.isEmpty {
            let networks = [Proxy.Network.cut, .silent].shuffled(using: &random)
            cuts = zip(Route.toStores + Route.toStores, networks + networks.reversed()).map { .busiest($0, $1) }
        }
        return cuts.removeFirst()
    }

    /// The queues that may be deleted, because their messages can be restored. This excludes the queues with commands
    /// or dead letters, and the first three retry queues, in which a cancellation waits for its request. RabbitMQ has
    /// no conditional deletion of an empty quorum queue, and a command could arrive between a check and the deletion.
    private static let queues: [String] = {
        let retrySchedule = RetrySchedule(fast: true)
        let commands = [
            QueueName.intakeRequests, QueueName.intakeGroups, QueueName.intakeRecords, QueueName.intakeChanges,
            QueueName.intakeAftersales,
            QueueName.intakeMails, QueueName.notifierResends, QueueName.intakeRefused, QueueName.intakeHolds,
        ]
        let kept =
            commands + commands.map(QueueName.quarantine) + retrySchedule.delays.prefix(3).map(\.name)
            + [QueueName.deadLetters, QueueName.deadLetterStore]
        return Topology(retrySchedule: retrySchedule).queues.map(\.name).filter { !kept.contains($0) }
    }()

    private mutating func service() -> String { one(of: TestSystem.services) }

    private mutating func services(_ count: Int) -> ArraySlice<String> {
        TestSystem.services.shuffled(using: &random).prefix(count)
    }

    private func all(of service: String) -> [Supervisor.Replica] {
        (0..<replicas).map { Supervisor.Replica(service: service, index: $0) }
    }

    private mutating func replica(of service: String) -> Supervisor.Replica { one(of: all(of: service)) }

    private mutating func route() -> Route { one(of: Route.all) }

    /// - Precondition: the array isn't empty.
    private mutating func one<Element>(of elements: [Element]) -> Element {
        elements[random.number(0...(elements.count - 1))]
    }
}
