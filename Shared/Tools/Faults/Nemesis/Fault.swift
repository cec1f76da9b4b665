import Glibc

/// The kinds of faults. The raw values are the names for `--faults`.
enum Fault: String, CaseIterable, Sendable {
    case kill
    case killAll = "kill-all"
    case killSeveral = "kill-several"
    case killAgain = "kill-again"
    case gaps
    case freeze
    case rollingRestart = "rolling-restart"
    case clock
    case networkCut = "network-cut"
    case networkOneWay = "network-one-way"
    case networkSlow = "network-slow"
    case networkHalfOpen = "network-half-open"
    case networkRefused = "network-refused"
    case cutOff = "cut-off"
    case replicaSlow = "replica-slow"
    case replicaStarved = "replica-starved"
    case replicaStuck = "replica-stuck"
    case rabbitmqStopped = "rabbitmq-stopped"
    case rabbitmqKilled = "rabbitmq-killed"
    case rabbitmqMemory = "rabbitmq-memory"
    case rabbitmqDisk = "rabbitmq-disk"
    case queueDeleted = "queue-deleted"
    case connectionsClosed = "connections-closed"
    case postgresKilled = "postgres-killed"
    case postgresRestarted = "postgres-restarted"
    case postgresFull = "postgres-full"
    case postgresLocked = "postgres-locked"
    case postgresFrozen = "postgres-frozen"
    case postgresFailover = "postgres-failover"
    case standbyAbsent = "standby-absent"
    case redisKilled = "redis-killed"
    case redisRestarted = "redis-restarted"
    case redisWiped = "redis-wiped"
    case powerCut = "power-cut"
    case listenerRefuses = "listener-refuses"
    case postgresDumped = "postgres-dumped"
    case postgresPublished = "postgres-published"
    case rowLocked = "row-locked"
    case postgresScarce = "postgres-scarce"

    var description: String {
        switch self {
        case .kill: "SIGKILL of one replica of a service"
        case .killAll: "SIGKILL of all replicas of a service at once"
        case .killSeveral: "SIGKILL of one replica of several services at once"
        case .killAgain: "SIGKILL of one replica every second, for ten seconds"
        case .gaps: "SIGKILL of services between any two steps of their work, during the whole run"
        case .freeze: "SIGSTOP of a replica for longer than two heartbeats (25 s)"
        case .rollingRestart: "SIGTERM of all replicas of a service, one after the other"
        case .clock: "a replica's clock jumps by minutes to days, and back (libfaketime)"
        case .networkCut: "all connections between a service and a server are reset"
        case .networkOneWay: "a service and a server can't send to each other, in one direction or both"
        case .networkSlow: "the network between a service and a server is 0.1 to 1 s slower"
        case .networkHalfOpen: "a server closes its connections to a service, which doesn't notice"
        case .networkRefused: "new connections of a service to a server are refused or never answered"
        case .cutOff: "the busiest booking-intake or stats can't reach PostgreSQL or Redis: refused, or no answer"
        case .replicaSlow: "the busiest replica of a service has 0.5 s of delay to one of its servers"
        case .replicaStarved: "the busiest replica of a service runs for only 10 ms in each half second"
        case .replicaStuck: "a further booking-intake or stats cannot start, because its server's address is wrong"
        case .rabbitmqStopped: "RabbitMQ is stopped, and started again; with --cluster each node in turn"
        case .rabbitmqKilled: "SIGKILL of RabbitMQ"
        case .rabbitmqMemory: "RabbitMQ has a memory alarm: publishers are blocked"
        case .rabbitmqDisk: "RabbitMQ has a disk alarm: publishers are blocked"
        case .queueDeleted: "a queue is deleted with its messages, but never one that holds commands"
        case .connectionsClosed: "all connections to RabbitMQ are closed through its management API"
        case .postgresKilled: "SIGKILL of PostgreSQL"
        case .postgresRestarted: "PostgreSQL is stopped, and started again at once"
        case .postgresFull: "PostgreSQL has no free connection"
        case .postgresLocked: "the table of bookings is locked"
        case .postgresFrozen: "SIGSTOP of PostgreSQL"
        case .postgresFailover:
            "SIGKILL of PostgreSQL without a restart; its synchronous standby is promoted, and gets a new standby"
        case .standbyAbsent: "PostgreSQL's synchronous standby is stopped, so no commit completes"
        case .redisKilled: "SIGKILL of Redis"
        case .redisRestarted: "Redis is stopped, and started again at once"
        case .redisWiped: "Redis loses all its data (FLUSHALL)"
        case .powerCut:
            "all servers lose power at once, and with it all data that is not yet on disk (needs root and FUSE)"
        case .listenerRefuses: "a listener's queue is full, and rejects every event of one exchange"
        case .postgresDumped: "pg_dump runs, and its snapshot and locks are kept for a while"
        case .postgresPublished: "all tables are published for logical replication, and PostgreSQL is restarted"
        case .rowLocked: "an open transaction locks the rows of two bookings, two flights and a customer"
        case .postgresScarce: "PostgreSQL allows booking-intake only one connection for each replica"
        }
    }

    /// The faults that the current user can inject. Power cuts need root.
    static var possible: Set<Fault> { Set(allCases.filter { $0 != .powerCut || geteuid() == 0 }) }

    /// The faults that can be injected if the broker is a cluster.
    static let ofCluster = Set(
        allCases.filter { $0.lane == .kills } + [.gaps, .freeze, .rabbitmqStopped, .rabbitmqKilled, .powerCut])

    /// The faults of a soak run. They leave the services and the broker running, because a restart would hide leaks.
    static let ofSoak = Set(allCases.filter { $0.lane == .services || $0.lane == .servers })
        .subtracting([.rollingRestart, .clock, .rabbitmqStopped, .rabbitmqKilled, .powerCut, .queueDeleted])

    /// The faults that can destroy statistics, their events or their bookings, and therefore justify a rebuild.
    static let losingData: Set<Fault> = [.redisWiped, .queueDeleted, .powerCut, .postgresFailover]

    /// The routine operations, which must not interrupt bookings or other commands.
    static let routine = Set(allCases.filter { $0.lane == .operations })

    /// Faults in the same lane are injected one after another, and faults in different lanes overlap.
    enum Lane: UInt64, CaseIterable, Sendable { case kills, services, servers, operations, replicas }

    /// The fault's lane; nil for ``gaps``, which has its own schedule.
    var lane: Lane? {
        switch self {
        case .kill, .killAll, .killSeveral, .killAgain: .kills
        case .gaps: nil
        case .freeze, .rollingRestart, .clock, .networkCut, .networkOneWay, .networkSlow, .networkHalfOpen,
            .networkRefused, .cutOff:
            .services
        case .rabbitmqStopped, .rabbitmqKilled, .rabbitmqMemory, .rabbitmqDisk, .queueDeleted, .connectionsClosed,
            .postgresKilled, .postgresRestarted, .postgresFull, .postgresLocked, .postgresFrozen, .postgresFailover,
            .standbyAbsent, .redisKilled, .redisRestarted, .redisWiped, .powerCut:
            .servers
        case .listenerRefuses, .postgresDumped, .postgresPublished, .rowLocked, .postgresScarce: .operations
        case .replicaSlow, .replicaStarved, .replicaStuck: .replicas
        }
    }

    /// The connections that must go through a proxy for this fault.
    var routes: [Route] {
        if self == .cutOff { return Route.toStores }
        return self == .replicaSlow || rawValue.hasPrefix("network-") ? Route.all : []
    }

    /// The range of the fault's duration in a run of the given length, in seconds.
    func length(inRunOf seconds: Double) -> ClosedRange<Double> {
        let shortest = length.lowerBound
        // Only a long cut distinguishes a replica that requeues its messages from a replica that keeps them.
        let isAlwaysLong = self == .cutOff
        // The servers' lane has the most faults, which must all fit into the default run.
        let usualLimit = seconds / (lane == .servers ? 24 : 16)
        let longest = max(shortest, min(length.upperBound, isAlwaysLong ? seconds / 10 : usualLimit))
        return (isAlwaysLong ? longest : shortest)...longest
    }

    /// The range of the fault's duration in seconds. For a failover, this is the time until the standby is promoted.
    var length: ClosedRange<Double> {
        switch self {
        case .kill, .killAll, .killSeveral, .gaps, .rollingRestart, .queueDeleted, .connectionsClosed,
            .postgresRestarted, .redisRestarted, .redisWiped:
            0...0
        case .killAgain: 10...10
        case .freeze: 25...25
        case .clock, .networkSlow, .replicaStuck: 6...12
        case .replicaSlow, .replicaStarved: 15...25
        case .networkCut: 2...8
        case .networkOneWay, .networkHalfOpen: 12...35
        case .networkRefused, .postgresLocked, .postgresFrozen, .rabbitmqMemory, .rabbitmqDisk: 4...12
        case .rabbitmqStopped, .rabbitmqKilled, .postgresKilled, .redisKilled, .powerCut: 0...5
        case .postgresFull: 5...10
        case .standbyAbsent: 5...15
        case .cutOff, .rowLocked: 5...40
        case .listenerRefuses, .postgresDumped, .postgresScarce: 3...40
        case .postgresPublished: 3...3
        case .postgresFailover: 1...2
        }
    }

    /// The approximate number of seconds needed to inject and repair the fault.
    var overhead: Double {
        switch self {
        case .rabbitmqStopped, .powerCut: 14
        case .rabbitmqKilled, .rollingRestart: 6
        case .clock: 5
        case .postgresFailover: 3
        case .standbyAbsent, .postgresFull, .rabbitmqMemory, .rabbitmqDisk: 1.5
        default: 0.5
        }
    }
}
