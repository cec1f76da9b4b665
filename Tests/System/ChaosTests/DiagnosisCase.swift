import CarameloClient
import CarameloContract
import CarameloHarness
import Foundation

@testable import CarameloVerifier
@testable import caramelo_faults

/// A fault or a harmless operation, with the incidents that health must show for it.
struct DiagnosisCase: Sendable {
    let name: String
    /// The subject of each expected incident.
    let subjects: [String]
    /// Further subjects that may have one incident each.
    var optional: [String] = []
    let perform: @Sendable (Testbed) async throws -> Void

    /// The cases of the tier `ci`.
    static let quick = ["kill", "standby-absent", "redis-killed", "rollout", "slow database"]

    static let all = harmless + ofReplicas + ofNetworks + ofServers

    private static let intake = Supervisor.Replica(service: "booking-intake", index: 0)
    private static let pricing = [0, 1].map { Supervisor.Replica(service: "pricing", index: $0) }
    private static let toPostgres = Route(service: "booking-intake", server: "postgres")
    private static let toRedis = Route(service: "stats", server: "redis")
    private static let toBroker = Route(service: "pricing", server: "rabbitmq")
    static let routes: Set = [toPostgres, toRedis, toBroker]

    private static let ofReplicas: [DiagnosisCase] = [
        fault(.kill, .replicas([intake]), "booking-intake"),
        fault(.killAll, .replicas(pricing), "pricing"),
        fault(.killSeveral, .replicas([intake, pricing[0]]), "booking-intake", "pricing"),
        fault(.killAgain, .replicas([pricing[0]]), "pricing"),
        fault(.freeze, .replicas([intake]), for: 35, "booking-intake"),
        fault(.replicaSlow, .busiest(toPostgres, .slow(500)), for: 18, "booking-intake"),
        fault(.replicaStarved, .service("pricing"), for: 20, "pricing"),
        fault(.replicaStuck, .service("booking-intake"), for: 15, "booking-intake"),
    ]

    private static let ofNetworks: [DiagnosisCase] = [
        fault(.networkCut, .network(toBroker, .cut), "pricing"),
        fault(.networkOneWay, .network(toRedis, .blocked([.toService])), "Redis"),
        // Not PostgreSQL, where the effect varies: a pool that is not full opens new connections, which work.
        fault(.networkHalfOpen, .network(toRedis, .halfOpen), "Redis"),
        fault(.cutOff, .busiest(toPostgres, .silent), "booking-intake"),
    ]

    private static let ofServers: [DiagnosisCase] =
        [.rabbitmqStopped, .rabbitmqKilled, .rabbitmqMemory, .rabbitmqDisk, .connectionsClosed].map {
            fault($0, .server("rabbitmq"), "RabbitMQ")
        }
        + [.postgresKilled, .postgresRestarted, .postgresFull, .postgresFrozen, .postgresFailover].map {
            fault($0, .server("postgres"), "PostgreSQL")
        }
        + [.redisKilled, .redisRestarted].map { fault($0, .server("redis"), "Redis") } + [
            // Blocked statements can slow the busiest replica down before its probe fails.
            fault(.postgresLocked, .server("postgres"), for: 20, "PostgreSQL", optional: ["booking-intake"]),
            fault(.standbyAbsent, .server("standby"), for: 40, "PostgreSQL", optional: ["booking-intake"]),
            fault(.powerCut, .server("all"), "RabbitMQ", optional: ["PostgreSQL", "Redis"]),
        ]

    private static let harmless: [DiagnosisCase] = [
        DiagnosisCase(name: "rollout", subjects: []) { testbed in
            for replica in await testbed.supervisor.replicas {
                await testbed.supervisor.restart(replica, readyWithin: .hang)
            }
        },
        DiagnosisCase(name: "scaling out and back", subjects: [], perform: scaleOutAndBack),
        DiagnosisCase(name: "burst", subjects: []) { testbed in
            let requests = (1...5_000).map { _ in SampleRequest().body }
            try await testbed.system.client.publish(
                requests.map { .init(RoutingKey.bookingRequest, $0) }, timeout: .hang)
        },
        slowDatabase("slow database", milliseconds: 200),
        slowDatabase("very slow database", milliseconds: 1_000),
        DiagnosisCase(name: "busy CPU", subjects: []) { _ in
            let loops = "for _ in $(seq $((3 * $(nproc)))); do timeout 20 sh -c 'while :; do :; done' & done; wait"
            try await run("/bin/sh", ["-c", loops])
        },
    ]

    private static func fault(
        _ fault: Fault, _ target: Schedule.Target, for seconds: Double = 10, _ subjects: String...,
        optional: [String] = []
    ) -> DiagnosisCase {
        DiagnosisCase(name: fault.rawValue, subjects: subjects, optional: optional) {
            try await $0.inject(.init(fault: fault, target: target, begins: 0, length: seconds), until: .now + .hang)
        }
    }

    private static func slowDatabase(_ name: String, milliseconds: Int) -> DiagnosisCase {
        let slow = fault(.networkSlow, .network(toPostgres, .slow(milliseconds)), for: 15)
        return DiagnosisCase(name: name, subjects: [], perform: slow.perform)
    }

    private static func scaleOutAndBack(_ testbed: Testbed) async throws {
        let added = try TestSystem.services.map {
            try testbed.system.start($0, environment: ["DATABASE_URL": testbed.databaseURL])
        }
        try await testbed.system.ready()
        try await Task.sleep(for: .seconds(5))
        for process in added { process.signal(SIGTERM) }
        for process in added { _ = await process.ended() }
    }
}
