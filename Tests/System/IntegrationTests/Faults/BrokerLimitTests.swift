import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite(
    "The broker limits connections and channels", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BrokerLimitTests {
    private let query = Array(#"{"destination": "Cali"}"#.utf8)

    /// Maps the broker's name for each open connection to the name that the client gave the connection.
    private func connections(of system: TestSystem) async throws -> [String: String] {
        let listed = try await system.broker("GET", "vhosts/\(system.name)/connections") as? [[String: Any]] ?? []
        return listed.reduce(into: [:]) { names, connection in
            let properties = connection["client_properties"] as? [String: Any]
            names[connection["name"] as? String ?? ""] = properties?["connection_name"] as? String
        }
    }

    /// Makes the broker refuse new connections. Existing connections stay open.
    private func refuseConnections(_ system: TestSystem) async throws {
        try await system.broker("PUT", "vhost-limits/\(system.name)/max-connections", #"{"value": 1}"#)
    }

    @Test("a ready replica has as many connections as the Helm chart states")
    func counts() async throws {
        let list = try String(contentsOf: projectFile("helm/caramelo/files/services.yaml"), encoding: .utf8)
        try await TestSystem.with([]) { system in
            for service in TestSystem.services + ["assistant"] {
                let entry = try #require(list.split(separator: "\n\(service):").last)
                let stated = try #require(entry.firstMatch(of: /rabbitmq: (\d+)/).flatMap { Int($0.1) })
                try system.start(service)
                try await system.ready()
                var open: [String] = []
                try? await eventually("the broker lists the connections") {
                    open = try await connections(of: system).values.sorted()
                    return open.count == stated
                }
                #expect(open.count == stated, "\(service): \(open)")
                await system.endServices()
                try await eventually("the connections are closed") { try await connections(of: system).isEmpty }
            }
        }
    }

    @Test("at the connection limit, a ready replica works, and a new replica and the health check report it")
    func noFreeConnection() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let shop = try Shop(system)
            try await system.client.connect(timeout: .hang)
            try await refuseConnections(system)
            let late = try system.start("booking-intake")
            try await shop.wait("the new replica names the limit") {
                (try? await late.get("readyz").body.contains("connection limit")) == true
            }
            #expect(try await system.book().status == .confirmed)
            try await expectRepliesToCommands(of: shop)
            let health = try await system.health().text
            #expect(health.contains("connection limit") && health.contains("raise the limit"))
            #expect(!health.contains("password") && !health.contains("has that right"))
        }
    }

    @Test(
        "a replica reports a connection that it cannot reopen",
        arguments: [
            ("booking-intake", "direct replies"), ("booking-intake", "auxiliary"), ("notifier", "notifier questions"),
        ])
    func reported(service: String, name: String) async throws {
        try await TestSystem.with([service]) { system in
            let replica = try #require(system.replicas(of: service).first)
            let id = try await connection(name, of: system)
            try await refuseConnections(system)
            try await system.broker("DELETE", "connections/\(id)")
            try await eventually("/readyz and the log name the limit") {
                let readiness = try await replica.get("readyz").body
                return readiness.hasPrefix(name) && readiness.contains("connection limit")
                    && replica.logged.contains("connection limit")
            }
            try await system.broker("DELETE", "vhost-limits/\(system.name)/max-connections")
            try await system.ready()
        }
    }

    @Test("a replica that cannot publish leaves its requests to another replica")
    func withdrawn() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], isLong: true) { system in
            let id = try await connection("publish \(QueueName.intakeRequests)", of: system)
            try system.start("booking-intake")
            try await system.ready()
            let shop = try Shop(system)
            try await refuseConnections(system)
            try await system.broker("DELETE", "connections/\(id)")
            for number in 1...300 { try shop.request("b\(number)") }
            try await shop.wait("the replica stops consuming") {
                try shop.counts(of: QueueName.intakeRequests)?.consumers == 1
            }
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 300 }
            #expect(try await shop.answers(to: [shop.command("cancel", "unknown")]).map(\.code) == [.notFound])
            try await system.broker("DELETE", "vhost-limits/\(system.name)/max-connections")
            try await shop.wait("the replica consumes again") {
                try shop.counts(of: QueueName.intakeRequests)?.consumers == 2
            }
        }
    }

    @Test("a replica that has lost its connections leaves the inbox to another replica")
    func disconnected() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let first = try #require(system.replicas(of: "booking-intake").first)
            let ids = [try await connection("publish", of: system), try await connection("replies", of: system)]
            try system.start("booking-intake")
            try await system.ready()
            let shop = try Shop(system)
            try await refuseConnections(system)
            for id in ids { try await system.broker("DELETE", "connections/\(id)") }
            try await shop.wait("the replica stops consuming") {
                let readiness = try await first.get("readyz").body
                return [QueueName.intakeRequests, QueueName.intakeAftersales].allSatisfy(readiness.contains)
            }
            try await expectRepliesToCommands(of: shop)
        }
    }

    @Test("the only replica executes commands although it cannot reply")
    func withoutReplies() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let replica = try #require(system.replicas(of: "booking-intake").first)
            let id = try await connection("replies", of: system)
            try system.start("pricing")
            let shop = try Shop(system)
            try shop.request("b1")
            try await shop.wait("b1 is confirmed") { try await system.bookings("status = 'confirmed'") == 1 }
            try await refuseConnections(system)
            try await system.broker("DELETE", "connections/\(id)")
            try await shop.wait("/readyz names the limit") {
                try await replica.get("readyz").body.contains("connection limit")
            }
            try shop.rename("b1", to: ["Eva"])
            try await shop.expectNames(of: "b1", ["Eva"])
        }
    }

    @Test("replies stay within channel_max")
    func channels() async throws {
        try await PrivateServers.with("channels", only: "rabbitmq") { privateServers in
            try await TestEnvironment.evaluate(
                "application:set_env(rabbit, channel_max, 4).", in: privateServers.folder)
            try await TestSystem.with(["booking-intake"], servers: privateServers.servers) { system in
                var raw = try RawChannel(system.amqpURL)
                let queues = try (1...100).map { _ in try raw.listenOnOwnQueue() }
                for queue in queues { try raw.publish(query, key: "query.destination", replyTo: queue) }
                #expect(Set(try raw.take(queues.count).map(\.routingKey)) == Set(queues))
                #expect(system.replicas(of: "booking-intake").first?.logged.contains("channel_max") == false)
            }
        }
    }

    /// Sends so many commands that every replica finds some of them in the inbox.
    private func expectRepliesToCommands(of shop: Shop) async throws {
        let commands = try (1...2_000).map { try shop.command("cancel", "unknown-\($0)") }
        #expect(try await shop.answers(to: commands).allSatisfy { $0.code == .notFound })
    }

    /// The broker's name for a connection, encoded for a URL.
    private func connection(_ name: String, of system: TestSystem) async throws -> String {
        var ids: [String] = []
        try await eventually("the broker lists '\(name)'") {
            ids = try await connections(of: system).filter { $0.value == name }.map(\.key)
            return !ids.isEmpty
        }
        try #require(ids.count == 1, "several connections are named '\(name)'")
        return try #require(ids[0].addingPercentEncoding(withAllowedCharacters: .alphanumerics))
    }
}
