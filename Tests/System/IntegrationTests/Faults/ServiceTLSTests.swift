import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// RabbitMQ, PostgreSQL and Redis have certificates of a private authority, and require client certificates.
@Suite("TLS connections of services", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ServiceTLSTests {
    /// Servers with TLS, and a system that uses them.
    private struct Place {
        let folder: String
        let authority: Authority
        let machines: PrivateServers
        let redis: ExtraServer
        let system: TestSystem

        /// The settings of the services.
        /// - Parameters:
        ///   - host: the servers' name.
        ///   - authority: the folder of the trusted authority.
        ///   - certificate: the client certificate's file without `.pem`; nil for none.
        func settings(
            host: String = "localhost", authority: String = "authority", certificate: String? = "client"
        ) -> [String: String] {
            let servers = machines.servers
            var all = [
                "AMQP_URL": "amqps://guest:guest@\(host):\(servers.amqpsPort)/\(system.name)",
                // libpq verifies the host name too, because an authority is set.
                "DATABASE_URL": "postgres://postgres@\(host):\(servers.postgresPort)/\(system.name)",
                "REDIS_URL": "rediss://\(host):\(redis.port)",
                "TLS_CA_FILE": "\(folder)/\(authority)/ca.pem",
            ]
            if let certificate {
                all["TLS_CERT_FILE"] = "\(folder)/\(certificate).pem"
                all["TLS_KEY_FILE"] = "\(folder)/\(certificate).key"
            }
            return all
        }
    }

    private static func with(_ name: String, _ body: (Place) async throws -> Void) async throws {
        try await Gate.pass(name, isLong: true) { try await withServers(name, body) }
    }

    private static func withServers(_ name: String, _ body: (Place) async throws -> Void) async throws {
        let folder = TestEnvironment.folder + "/\(name)-files"
        let authority = try await Authority(in: folder + "/authority")
        _ = try await Authority(in: folder + "/stranger")
        try await authority.certify("client", in: folder)
        let machines = try await PrivateServers(name, authority: authority)
        try await attempt {
            let redis = try await ExtraServer.redis(tls: machines.folder + "/tls")
            try await TestSystem.with([], servers: machines.servers) { system in
                try await body(
                    Place(folder: folder, authority: authority, machines: machines, redis: redis, system: system))
            }
        } finally: {
            await machines.stop()
            try? FileManager.default.removeItem(atPath: folder)
        }
    }

    @Test("work, and are restored after a failure")
    func working() async throws {
        try await Self.with("tls") { place in
            let system = place.system
            for service in ["booking-intake", "pricing", "stats"] {
                try system.start(service, environment: place.settings())
            }
            try await system.ready()
            #expect(try await system.book().status == .confirmed)
            try await eventually("the booking is counted") { try await system.report().bookingsConfirmed == 1 }
            let plain = try await system.stored(
                """
                SELECT count(*) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
                WHERE application_name = 'booking-intake' AND NOT ssl
                """)
            #expect(plain == 0)
            let pricing = try #require(system.replicas(of: "pricing").first)
            // Kills the connections without closing them.
            try await TestEnvironment.evaluate(
                "[exit(Reader, kill) || Reader <- rabbit_networking:connections()].", in: place.machines.folder)
            try await eventually("the connection is lost") { pricing.logged.contains("no connection") }
            #expect(try await system.book().status == .confirmed)
            try await place.machines.act("kill", "postgres")
            try await place.machines.act("start", "postgres")
            #expect(try await system.book().status == .confirmed)
            try await system.ready()

            let cli = try await run(
                TestEnvironment.binaries + "/bookings", ["destination", "list"], environment: place.settings())
            #expect(cli.status == 0, "\(cli.errors)")
            let management = "https://guest:guest@localhost:\(place.machines.servers.adminTLSPort)"
            func doctor(_ settings: [String: String]) async throws -> (status: Int32, errors: String) {
                let done = try await run(
                    TestEnvironment.binaries + "/dead-letter", ["doctor", "--url", management, "--json"],
                    environment: settings.merging(["FAST_RETRY": "1"]) { $1 })
                return (done.status, done.errors)
            }
            // The doctor reports the services that don't run.
            #expect(try await doctor(place.settings()).status == 1)
            let refused = try await doctor(place.settings(authority: "stranger"))
            #expect(refused.status == 4)
            #expect(refused.errors.contains("localhost") && refused.errors.contains("TLS_CA_FILE"))
        }
    }

    @Test("refuse an untrusted certificate with a message that names the setting and the server")
    func refused() async throws {
        try await Self.with("tls-refused") { place in
            let system = place.system
            let amqp = place.machines.servers.amqpsPort
            let sql = place.machines.servers.postgresPort
            let redis = "localhost:\(place.redis.port)"
            func refuses(_ settings: [String: String], _ service: String, _ parts: String...) async throws {
                let process = try system.start(service, environment: settings)
                try await eventually("\(parts) in the log: \(process.logged.suffix(600))") {
                    process.logged.split(separator: "\n").contains { line in parts.allSatisfy { line.contains($0) } }
                }
                let ready = try await process.get("readyz")
                #expect(ready.status == 503)
                #expect(parts.allSatisfy { ready.body.contains($0) }, "\(ready.body)")
                process.signal(SIGTERM)
                #expect(await process.end() == 0)
            }
            let stranger = place.settings(authority: "stranger")
            try await refuses(stranger, "pricing", "localhost:\(amqp)", "not signed by a CA in TLS_CA_FILE")
            try await refuses(stranger, "booking-intake", "localhost", sql, "not signed by a CA in TLS_CA_FILE")
            try await refuses(stranger, "stats", redis, "not signed by a CA in TLS_CA_FILE")
            let elsewhere = place.settings(host: "127.0.0.1")
            try await refuses(elsewhere, "pricing", "127.0.0.1:\(amqp)", "does not match the host in AMQP_URL")
            try await refuses(elsewhere, "booking-intake", "127.0.0.1", "does not match host name", "DATABASE_URL")
            try await refuses(
                elsewhere, "stats", "127.0.0.1:\(place.redis.port)", "does not match the host in REDIS_URL")
            let clear = ["DATABASE_URL": TestEnvironment.shared.databaseURL("postgres")]
            try await refuses(
                place.settings().merging(clear) { $1 }, "booking-intake", "does not support SSL", "sslmode=disable")
            let unknown = place.settings(certificate: nil)
            try await refuses(unknown, "pricing", "localhost:\(amqp)", "require a client certificate")
            try await refuses(unknown, "booking-intake", "localhost", sql, "TLS_CERT_FILE")
            try await refuses(unknown, "stats", redis, "require a client certificate")

            try await place.authority.certify("server", in: place.machines.folder + "/tls", isExpired: true)
            for server in ["rabbitmq", "postgres"] {
                try await place.machines.act("stop", server)
                try await place.machines.act("start", server)
            }
            try await refuses(place.settings(), "pricing", "localhost:\(amqp)", "has expired", "TLS_CA_FILE")
            try await refuses(place.settings(), "booking-intake", "localhost", sql, "has expired", "TLS_CA_FILE")
            let expired = try await ExtraServer.redis(tls: place.machines.folder + "/tls")
            let settings = place.settings().merging(["REDIS_URL": "rediss://localhost:\(expired.port)"]) { $1 }
            try await refuses(settings, "stats", "localhost:\(expired.port)", "has expired", "TLS_CA_FILE")
        }
    }
}
