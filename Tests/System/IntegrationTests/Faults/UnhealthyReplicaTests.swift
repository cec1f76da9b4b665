import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("An unhealthy replica", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct UnhealthyReplicaTests {
    enum Outage: CaseIterable { case refusing, silent }

    /// Starts a replica that reaches its database through a proxy address, and then cuts the replica off.
    private func startCutOff(
        _ service: String, _ outage: Outage, _ system: TestSystem
    ) async throws -> (replica: ServiceProcess, address: MovingAddress) {
        let setting = service == "stats" ? "REDIS_URL" : "DATABASE_URL"
        var url = try #require(system.environment[setting].flatMap { URLComponents(string: $0) })
        let address = try await MovingAddress(to: try #require(url.port))
        url.port = address.port
        let replica = try system.start(service, environment: [setting: try #require(url.string)])
        try await system.ready()
        if outage == .silent { address.setSilent(true) } else { address.close() }
        return (replica, address)
    }

    @Test(
        "booking-intake keeps its requests until another replica starts, then requeues them", arguments: Outage.allCases
    )
    func bookings(_ outage: Outage) async throws {
        try await TestSystem.with(["pricing"]) { system in
            let (unhealthy, address) = try await startCutOff("booking-intake", outage, system)
            let shop = try Shop(system)
            for number in 1...5 { try shop.request("b\(number)") }
            let cancellation = try shop.command("cancel", "unknown")
            try await shop.wait("it has noticed") { try await unhealthy.get("readyz").body.contains("PostgreSQL: ") }
            #expect(try shop.counts(of: QueueName.intakeRequests)?.messages ?? 0 == 0)

            let healthy = try system.start("booking-intake")
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 5 }
            // This reply is sent only after every consumer of requests has confirmed that it holds no request.
            #expect(try await shop.answers(to: [cancellation]).map(\.code) == [.notFound])
            for replica in [unhealthy, healthy] {
                #expect(!replica.logged.contains("message failed") && !replica.logged.contains("quarantining messages"))
            }
            guard outage == .silent else { return }

            address.setSilent(false)
            try await shop.wait("it is ready again") { try await unhealthy.get("readyz").status == 200 }
            healthy.signal(SIGTERM)
            #expect(await healthy.end() == 0)
            #expect(try await system.book().status == .confirmed)
            #expect(try await system.bookings("true") == 6)
        }
    }

    @Test("stats requeues its events for another replica, and each event counts once", arguments: Outage.allCases)
    func statistics(_ outage: Outage) async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let (unhealthy, address) = try await startCutOff("stats", outage, system)
            for _ in 1...3 { _ = try await system.book() }
            try system.start("stats")
            try await eventually("the events are given back") {
                unhealthy.logged.split(separator: "\n").contains {
                    $0.contains("messages given back") && $0.contains(QueueName.statsSettled)
                }
            }
            address.setSilent(false)
            try await eventually("all are counted") { try await system.report().bookingsConfirmed == 3 }
            if outage == .silent { try await system.ready() }
            #expect(try await system.report().bookingsConfirmed == 3)
        }
    }

    @Test("a request that outages have requeued repeatedly is not quarantined")
    func requeues() async throws {
        try await TestSystem.with(["pricing"], hasBrokerUsers: false) { system in
            let (replica, address) = try await startCutOff("booking-intake", .silent, system)
            try await system.client.publish(ClientMessage("booking.request", SampleRequest().body), timeout: .hang)
            // These consumers stand for other replicas, each of which receives the request and withdraws.
            for _ in 1...3 {
                var other = try RawChannel(system.amqpURL)
                try other.consume(QueueName.intakeRequests)
                try other.holdNext()
                other.close()
            }
            address.setSilent(false)
            try await eventually("it is confirmed") { try await system.bookings("status = 'confirmed'") == 1 }
            #expect(!replica.logged.contains("quarantining messages"))
        }
    }

    @Test("a query is passed on to another replica")
    func query() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let (_, address) = try await startCutOff("booking-intake", .silent, system)
            defer { address.setSilent(false) }
            let shop = try Shop(system)
            let id = try shop.send("query.booking", #"{"request_id": "b"}"#)
            var other = try RawChannel(system.amqpURL)
            try other.consume(QueueName.intakeQueries)
            var copies: [AMQPDelivery] = []
            try await shop.wait("the query arrives") {
                copies += try other.take(1, within: 0.02)
                return !copies.isEmpty
            }
            #expect(copies.map(\.message.correlationID) == [id] && copies.map(\.message.replyTo) == ["answers"])
        }
    }

    @Test("a frozen replica holds few requests, even after a backlog")
    func frozen() async throws {
        try await TestSystem.with(["pricing"]) { system in
            let shop = try Shop(system)
            for number in 1...500 { try shop.request("a\(number)") }
            let intake = try system.start("booking-intake")
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 500 }
            try await shop.wait("the window is small") {
                try await system.prefetches(of: QueueName.intakeRequests) == [32]
            }
            intake.signal(SIGSTOP)
            for number in 1...200 { try shop.request("b\(number)") }
            try await shop.wait("the others wait in the queue") {
                try shop.counts(of: QueueName.intakeRequests)?.messages ?? 0 >= 200 - 32
            }
            intake.signal(SIGCONT)
            // The backlog makes the prefetch grow. If a second consumer appeared, it would be a cancelled consumer that
            // still holds requests.
            var counts = (messages: Int.max, consumers: 0)
            let deadline = ContinuousClock.now + .hang
            while counts.messages > 0, counts.consumers < 2, .now < deadline {
                counts = try #require(try shop.counts(of: QueueName.intakeRequests))
            }
            #expect(counts.consumers < 2)
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 700 }
        }
    }
}

extension TestSystem {
    /// The prefetch of each consumer of a queue.
    func prefetches(of queue: String) async throws -> [Int] {
        let consumers = try await broker("GET", "consumers/\(name)") as? [[String: Any]] ?? []
        return consumers.filter { ($0["queue"] as? [String: Any])?["name"] as? String == queue }
            .compactMap { $0["prefetch_count"] as? Int }
    }
}
