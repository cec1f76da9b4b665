import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite("A URL with a primary and a standby", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ServerListTests {
    /// A running booking-intake, whose URL names the primary first.
    private struct Setup {
        let system: TestSystem
        let primary: PrivateServers
        let standby: PostgresConnection
        let addresses: (primary: String, standby: String)

        var url: String { "postgres://postgres@\(addresses.primary),\(addresses.standby)/\(system.name)" }

        func start() throws -> ServiceProcess { try system.start("booking-intake", environment: ["DATABASE_URL": url]) }

        func promote() async throws {
            _ = try await standby.query("SELECT pg_promote(false)")
            try await eventually("the standby is promoted") {
                try await !standby.query("SELECT pg_is_in_recovery()")[0].bool(0)
            }
        }

        func adopt(_ options: String...) async throws -> (status: Int32, text: String) {
            let settings = ["AMQP_URL": system.amqpURL(of: "booking-intake"), "DATABASE_URL": url]
            let done = try await run(
                TestEnvironment.binaries + "/booking-intake", ["--adopt-database"] + options,
                environment: system.environment.merging(settings) { $1 })
            return (done.status, done.output + done.errors)
        }
    }

    private func withServers(_ name: String, _ body: (Setup, ServiceProcess) async throws -> Void) async throws {
        try await PrivateServers.with(name, only: "postgres") { primary in
            try await TestSystem.with(["pricing"], servers: primary.servers) { system in
                let server = try await ExtraServer.standby(of: primary.servers.postgresPort)
                let standby = PostgresConnection(
                    url: "postgres://postgres@127.0.0.1:\(server.port)/\(system.name)?target_session_attrs=any",
                    applicationName: "tests")
                let setup = Setup(
                    system: system, primary: primary, standby: standby,
                    addresses: ("127.0.0.1:\(primary.servers.postgresPort)", "127.0.0.1:\(server.port)"))
                let replica = try setup.start()
                #expect(try await system.book().status == .confirmed)
                try await eventually("the standby has the booking") {
                    try await standby.query("SELECT count(*) FROM bookings")[0].int(0) == 1
                }
                try await body(setup, replica)
                await standby.close()
                await system.endServices()
                server.stop()
            }
        }
    }

    private func expectRefusal(of replica: ServiceProcess, _ texts: String...) async throws {
        try await eventually("the replica is refused: \(replica.lastLines)") {
            let readiness = try await replica.get("readyz")
            return readiness.status == 503 && texts.allSatisfy(readiness.body.replacing("\\/", with: "/").contains)
        }
    }

    @Test("gets past the former primary, which is adopted neither unasked nor after the record is lost")
    func formerPrimary() async throws {
        try await withServers("former") { setup, replica in
            let system = setup.system
            try await setup.primary.act("stop", "postgres")
            try await setup.promote()
            #expect(try await system.book().status == .confirmed)
            replica.signal(SIGKILL)
            try await setup.primary.act("start", "postgres")
            let restarted = try setup.start()
            #expect(try await system.book().status == .confirmed)
            #expect(try await setup.standby.query("SELECT count(*) FROM bookings")[0].int(0) == 3)

            let adoption = try await setup.adopt()
            #expect(adoption.status == 1)
            #expect(adoption.text.contains("\(setup.addresses.standby)/\(system.name) has data that"))
            #expect(adoption.text.contains("at least the data from"))

            restarted.signal(SIGKILL)
            await restarted.end()
            try await system.broker("DELETE", "queues/\(system.name)/\(QueueName.intakeDatabase)")
            try await system.declareTopology()
            try await expectRefusal(of: try setup.start(), "several writable servers")
        }
    }

    @Test("does not lead a running replica to a standby that was promoted earlier, until that is confirmed")
    func drill() async throws {
        try await withServers("drill") { setup, replica in
            let system = setup.system
            try await setup.promote()
            let beat = try await system.stored("SELECT beat FROM heartbeat")
            try await eventually("the primary has been used for longer than the limit") {
                try await system.stored("SELECT beat FROM heartbeat") > beat + 20
            }
            try await setup.primary.act("kill", "postgres")
            try await expectRefusal(
                of: replica, "\(setup.addresses.standby)/\(system.name), which is an outdated copy",
                "\(setup.addresses.primary)/\(system.name), which is unreachable")
            #expect(try await setup.adopt().status == 1)
            let adoption = try await setup.adopt("--yes")
            #expect(adoption.status == 0 && adoption.text.contains("at least the data from"), "\(adoption.text)")
            #expect(try await system.book().status == .confirmed)
        }
    }
}
