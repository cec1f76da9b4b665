import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A booking-intake with another database", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct OtherDatabaseTests {
    /// Runs `body` with the URL of a database that was loaded from a dump of the system's database.
    private func withCopy(of system: TestSystem, _ body: (String) async throws -> Void) async throws {
        let name = system.name + "_copy"
        let url = TestEnvironment.shared.databaseURL(name)
        let dump = NSTemporaryDirectory() + name + ".dump"
        defer { try? FileManager.default.removeItem(atPath: dump) }
        try await TestEnvironment.shared.administer("CREATE DATABASE \(name)")
        for command in [["pg_dump", "-Fc", "-f", dump, system.databaseURL], ["pg_restore", "-d", url, dump]] {
            let result = try await run(TestEnvironment.serversScript, ["postgres", TestEnvironment.folder] + command)
            try #require(result.status == 0, "\(result.errors)")
        }
        try await body(url)
        try await TestEnvironment.shared.administer("DROP DATABASE \(name) WITH (FORCE)")
    }

    @Test("sells nothing from a copy, names both databases, and starts when no other replica is left")
    func copy() async throws {
        try await TestSystem.with(TestSystem.services, hasBrokerUsers: true, isLong: true) { system in
            let working = try #require(system.replicas(of: "booking-intake").first)
            try await withCopy(of: system) { url in
                let stray = try system.start("booking-intake", environment: ["DATABASE_URL": url])
                let names = ["DATABASE_URL", "/\(system.name)_copy,", "the replica on"]
                try await eventually("health and the log name the difference") {
                    let report = try await system.health()
                    let text = report.text.replacing("\\/", with: "/")
                    return report.isWell && names.allSatisfy(text.contains) && names.allSatisfy(stray.logged.contains)
                }
                try await system.load("a", 100, isMixed: false)
                try await system.waitUntilSettled(100)
                #expect(try await stray.get("readyz").status == 503)
                #expect(try await !system.health().text.contains("data_lost"))
                working.signal(SIGTERM)
                await working.end()
                try await system.ready()
            }
        }
    }

    @Test("is a problem, and no loss of data, if it has started while the other replica was frozen")
    func bothWork() async throws {
        try await TestSystem.with(TestSystem.services, isLong: true) { system in
            let frozen = try #require(system.replicas(of: "booking-intake").first)
            try await withCopy(of: system) { url in
                frozen.signal(SIGSTOP)
                defer { frozen.signal(SIGCONT) }
                let stray = try system.start("booking-intake", environment: ["DATABASE_URL": url])
                try await eventually("the second replica is ready") { try await stray.get("readyz").status == 200 }
                frozen.signal(SIGCONT)
                try await eventually("health names both databases") {
                    let report = try await system.health()
                    return !report.isWell && report.text.contains("databases_differ")
                        && !report.text.contains("data_lost")
                }
                try await system.ready()
            }
        }
    }

    @Test("is named if it belongs to another virtual host, and has this installation's database")
    func otherVirtualHost() async throws {
        try await TestSystem.with(TestSystem.services, isLong: true) { system in
            let vhost = system.name + "_other"
            try await system.broker("PUT", "vhosts/\(vhost)")
            try await system.broker(
                "PUT", "permissions/\(vhost)/guest", #"{"configure": ".*", "write": ".*", "read": ".*"}"#)
            let url = TestEnvironment.shared.amqpURL(vhost: vhost)
            let foreign = try system.start(
                "booking-intake", environment: ["AMQP_URL": url, "AMQP_TOPOLOGY": "declare"])
            try await eventually("health names it") { try await system.health().text.contains("database_shared") }
            foreign.signal(SIGTERM)
            await foreign.end()
            try await eventually("all is well again") { try await system.health().isWell }
            try await system.broker("DELETE", "vhosts/\(vhost)")
        }
    }
}
