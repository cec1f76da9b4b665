import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("bookings health and its page", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct HealthCommandTests {
    @Test("distinguish a healthy system from a stopped service and a frozen server, using the login of stats")
    func health() async throws {
        try await PrivateServers.with("health", only: "redis") { privateServers in
            try await TestSystem.with(servers: privateServers.servers, hasBrokerUsers: true) { system in
                let stats = try #require(system.replicas(of: "stats").first)
                try await expect(system, status: 0, "All is well.")
                try await eventually("the page says that all is well") {
                    try await stats.get("health?lang=es").body.contains("Todo está bien.")
                }

                let pricing = try #require(system.replicas(of: "pricing").first)
                pricing.signal(SIGTERM)
                await pricing.end()
                var request = SampleRequest()
                request.id = "night1"
                try await system.client.publish(ClientMessage(RoutingKey.bookingRequest, request.body), timeout: .hang)
                try await expect(system, status: 1, "night1", "pricing is not consuming", "fix: start pricing")
                try await eventually("the page links to the booking") {
                    let page = try await stats.get("health?lang=en").body
                    return page.contains(#"href="/booking?id=night1""#) && page.contains("start pricing")
                }
                try system.start("pricing")

                try await privateServers.act("pause", "redis")
                try await expect(system, status: 1, "stats can't use Redis", "There is 1 problem.")
                try await eventually("the page works without Redis") {
                    try await stats.get("health?lang=es").body.contains("stats no puede usar Redis")
                }
                try await privateServers.act("resume", "redis")
                try await expect(system, status: 0, "All is well.")

                let refused = try await system.command("health --json", as: system.amqpURL(of: "pricing"), status: 69)
                #expect(refused.contains(#""code":"refused""#))
                await system.endServices()
                let silent = try await system.command("health --json --timeout 2", status: 69)
                #expect(try JSON.object(Array(silent.utf8))["status"]?.string == "unreachable")
            }
        }
    }

    @Test("note a replica that receives queries without replying")
    func silentReplica() async throws {
        try await TestSystem.with(hasBrokerUsers: false) { system in
            // Two checks, because each can begin at another position of the broker's round-robin.
            try await eventually("two consecutive checks note the replica") {
                var silent = try RawChannel(system.amqpURL)
                try silent.consume(QueueName.health(of: .pricing), prefetch: 32)
                for _ in 1...2 {
                    let report = try await system.health().text
                    guard report.contains(#""replica_silent""#) else { throw TestFailure(report) }
                    try silent.hold()
                }
                return true
            }
        }
    }

    /// Waits until `bookings health` exits with `status` and prints all of `texts`.
    private func expect(_ system: TestSystem, status: Int32, _ texts: String...) async throws {
        let environment = ["AMQP_URL": system.amqpURL(of: "stats")]
        try await eventually("health says \(texts)") {
            let done = try await run(TestEnvironment.binaries + "/bookings", ["health"], environment: environment)
            if done.status == status, texts.allSatisfy({ done.output.contains($0) }) { return true }
            throw TestFailure("status \(done.status): \(done.output)\(done.errors)")
        }
    }
}
