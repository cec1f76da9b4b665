import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A booking-intake with another database", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct OtherDatabaseTests {
    /// Runs `body` with the URL of another database, which is empty or loaded from a dump of the system's database.
    private func withDatabase(
        beside system: TestSystem, isCopy: Bool, _ body: (String) async throws -> Void
    ) async throws {
        let name = system.name + "_other"
        var shell = try OperatorShell(system)
        shell.variables["OTHER"] = TestEnvironment.shared.databaseURL(name)
        try await TestEnvironment.shared.administer("CREATE DATABASE \(name)")
        if isCopy { try await shell.type(#"pg_dump -Fc -d "$DATABASE_URL" | pg_restore -d "$OTHER""#) }
        try await body(TestEnvironment.shared.databaseURL(name))
        try await TestEnvironment.shared.administer("DROP DATABASE \(name) WITH (FORCE)")
    }

    private func expectRefusal(of replica: ServiceProcess, because difference: String) async throws {
        try await eventually("the replica is refused: \(replica.lastLines)") {
            let readiness = try await replica.get("readyz")
            return readiness.status == 503 && [difference, "--adopt-database"].allSatisfy(readiness.body.contains)
        }
    }

    @Test(
        "takes no work, even as the only replica, until an operator adopts its database",
        arguments: [(true, "is a copy"), (false, "has no tables")])
    func adoption(isCopy: Bool, difference: String) async throws {
        try await TestSystem.with(TestSystem.services, hasBrokerUsers: true, isLong: true) { system in
            let original = try #require(system.replicas(of: "booking-intake").first)
            try await withDatabase(beside: system, isCopy: isCopy) { url in
                original.signal(SIGKILL)
                try await system.load("a", 10, isMixed: false)
                let stray = try system.start("booking-intake", environment: ["DATABASE_URL": url])
                try await expectRefusal(of: stray, because: difference)
                let names = ["/\(system.name)_other,", "/\(system.name).", "booking-intake --adopt-database"]
                try await eventually("health and the log name both databases") {
                    let report = try await system.health()
                    let text = report.text.replacing("\\/", with: "/")
                    return !report.isWell && names.allSatisfy(text.contains) && names.allSatisfy(stray.logged.contains)
                }
                let returned = try system.start("booking-intake")
                try await system.waitUntilSettled(10)
                #expect(try await !system.health().text.contains("data_lost"))

                try await system.adoptDatabase(at: url)
                try await expectRefusal(of: returned, because: "/\(system.name)_other.")
                try await eventually("the adopted replica is ready") { try await stray.get("readyz").status == 200 }
                #expect(try await system.book().status == .confirmed)
                #expect(try await system.bookings("true") == 10)
                await system.endServices()
            }
        }
    }

    @Test("is adopted although the broker refuses the first connections")
    func lateBroker() async throws {
        try await TestSystem.with { system in
            var url = try #require(URLComponents(string: system.amqpURL(of: "booking-intake")))
            let (port, address) = (try #require(url.port), try await MovingAddress(to: try FreePort.take()))
            url.port = address.port
            let file = "\(TestEnvironment.folder)/\(system.name)-adoption.log"
            let log = try openLog(file)
            let command = try ChildProgram(
                [TestEnvironment.binaries + "/booking-intake", "--adopt-database"],
                environment: system.environment.merging(["AMQP_URL": try #require(url.string)]) { $1 },
                in: TestEnvironment.folder, output: log, errors: log)
            try await eventually("it is refused") {
                try String(contentsOfFile: file, encoding: .utf8).contains("database record")
            }
            try address.move(to: port)
            #expect(await command.ended() == 0)
        }
    }

    @Test("stays refused when the broker loses its record, and after VACUUM FULL of the right database")
    func lostRecord() async throws {
        try await TestSystem.with(hasBrokerUsers: false, isLong: true) { system in
            try await withDatabase(beside: system, isCopy: true) { url in
                try await system.broker("DELETE", "queues/\(system.name)/\(QueueName.intakeDatabase)")
                try await OperatorShell(system).type(#"psql "$DATABASE_URL" -c 'VACUUM FULL'"#)
                let stray = try system.start("booking-intake", environment: ["DATABASE_URL": url])
                try await expectRefusal(of: stray, because: "is a copy")
                #expect(try await system.book().status == .confirmed)
                await system.endServices()
            }
        }
    }

    @Test("does not arise when eight replicas start together on a new broker")
    func simultaneousStart() async throws {
        try await TestSystem.with(["pricing"], isLong: true) { system in
            let replicas = try (1...8).map { _ in try system.start("booking-intake") }
            try await system.ready()
            #expect(try await system.book().status == .confirmed)
            #expect(!replicas.contains { $0.logged.contains("--adopt-database") })
        }
    }

    @Test("is refused with a promoted snapshot even after the original has gone, but starts with a promoted standby")
    func physicalCopies() async throws {
        try await PrivateServers.with("copies", only: "postgres") { privateServers in
            try await TestSystem.with(["booking-intake", "pricing"], servers: privateServers.servers) { system in
                let snapshot = try await ExtraServer.standby(of: privateServers.servers.postgresPort)
                let standby = try await ExtraServer.standby(of: privateServers.servers.postgresPort)
                let url = { (server: ExtraServer) in "postgres://postgres@127.0.0.1:\(server.port)/\(system.name)" }
                func promote(_ server: ExtraServer) async throws {
                    var shell = try OperatorShell(system)
                    shell.variables["SERVER"] = url(server)
                    try await eventually("the server is promoted") {
                        let script =
                            #"psql "$SERVER" -XAtc 'SELECT pg_promote()' -c 'SELECT pg_is_in_recovery()' || true"#
                        return try await shell.type(script).hasSuffix("f\n")
                    }
                }
                try await promote(snapshot)
                let first = try system.start("booking-intake", environment: ["DATABASE_URL": url(snapshot)])
                try await expectRefusal(of: first, because: "is an outdated copy")
                #expect(try await system.book().status == .confirmed)

                for replica in system.replicas(of: "booking-intake") { replica.signal(SIGKILL) }
                // A clean shutdown sends all commits to the standby.
                try await privateServers.act("stop", "postgres")
                let second = try system.start("booking-intake", environment: ["DATABASE_URL": url(snapshot)])
                try await expectRefusal(of: second, because: "is an outdated copy")
                try await promote(standby)
                try system.start("booking-intake", environment: ["DATABASE_URL": url(standby)])
                #expect(try await system.book().status == .confirmed)
                #expect(try await second.get("readyz").status == 503)
                await system.endServices()
            }
        }
    }

    @Test("stops working when its address moves to another installation's database")
    func movedAddress() async throws {
        try await PrivateServers.with("moved", only: "postgres") { other in
            try await TestSystem.with(["pricing"], isLong: true) { system in
                try await other.servers.administer("CREATE DATABASE \(system.name)")
                var shell = try OperatorShell(system)
                shell.variables["DATABASE_URL"] = other.servers.databaseURL(system.name)
                shell.variables["AMQP_URL"] = system.amqpURL(of: "booking-intake")
                // This task creates the tables, and does not touch the installation's record.
                try await shell.type("booking-intake --lost-since \(Timestamp.now.advanced(bySeconds: -1))")

                let port = try #require(Int(TestEnvironment.shared.postgresPort))
                let address = try await MovingAddress(to: port)
                let url = "postgres://postgres@127.0.0.1:\(address.port)/\(system.name)"
                let replica = try system.start("booking-intake", environment: ["DATABASE_URL": url])
                #expect(try await system.book().status == .confirmed)
                try address.move(to: try #require(Int(other.servers.postgresPort)))
                let disconnect = """
                    SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
                    WHERE datname = current_database() AND application_name = 'booking-intake'
                    """
                _ = try await system.stored(disconnect)
                try await system.load("a", 10, isMixed: false)
                try await expectRefusal(of: replica, because: "belongs to another installation")
                #expect(try await shell.type(#"psql "$DATABASE_URL" -XAtc 'SELECT count(*) FROM bookings'"#) == "0\n")
                try address.move(to: port)
                try await other.act("kill", "postgres")
                try await system.waitUntilSettled(11)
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
