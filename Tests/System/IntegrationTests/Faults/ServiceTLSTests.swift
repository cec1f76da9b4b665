import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// RabbitMQ, PostgreSQL and Redis have certificates from a private CA, and require client certificates.
@Suite("TLS connections of services", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ServiceTLSTests {
    /// Servers with TLS, and a system that uses them.
    private struct Fixture {
        let folder: String
        let authority: CertificateAuthority
        let privateServers: PrivateServers
        let redis: ExtraServer
        let system: TestSystem

        /// Returns the environment variables for a service.
        /// - Parameters:
        ///   - host: the host name of the servers.
        ///   - authority: the folder of the trusted CA.
        ///   - certificate: the file name of the client certificate without `.pem`, or nil for no certificate.
        func settings(
            host: String = "localhost", authority: String = "authority", certificate: String? = "client"
        ) -> [String: String] {
            let servers = privateServers.servers
            var all = [
                "AMQP_URL": "amqps://guest:guest@\(host):\(servers.amqpsPort)/\(system.name)",
                // libpq also verifies the host name, because a CA is configured.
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

    private static func with(_ name: String, _ body: (Fixture) async throws -> Void) async throws {
        try await Gate.pass(name, isLong: true) { try await withServers(name, body) }
    }

    private static func withServers(_ name: String, _ body: (Fixture) async throws -> Void) async throws {
        let folder = TestEnvironment.folder + "/\(name)-files"
        let authority = try await CertificateAuthority(in: folder + "/authority")
        _ = try await CertificateAuthority(in: folder + "/stranger")
        try await authority.certify("client", in: folder)
        let privateServers = try await PrivateServers(name, authority: authority)
        try await attempt {
            let redis = try await ExtraServer.redis(tls: privateServers.folder + "/tls")
            try await TestSystem.with([], servers: privateServers.servers) { system in
                try await body(
                    Fixture(
                        folder: folder, authority: authority, privateServers: privateServers, redis: redis,
                        system: system))
            }
        } finally: {
            await privateServers.stop()
            try? FileManager.default.removeItem(atPath: folder)
        }
    }

    @Test("work, and are restored after a failure")
    func working() async throws {
        try await Self.with("tls") { fixture in
            let system = fixture.system
            for service in ["booking-intake", "pricing", "stats"] {
                try system.start(service, environment: fixture.settings())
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
                "[exit(Reader, kill) || Reader <- rabbit_networking:connections()].", in: fixture.privateServers.folder)
            try await eventually("the connection is lost") { pricing.logged.contains("no connection") }
            #expect(try await system.book().status == .confirmed)
            try await fixture.privateServers.act("kill", "postgres")
            try await fixture.privateServers.act("start", "postgres")
            #expect(try await system.book().status == .confirmed)
            try await system.ready()

            let cli = try await run(
                TestEnvironment.binaries + "/bookings", ["destination", "list"], environment: fixture.settings())
            #expect(cli.status == 0, "\(cli.errors)")
            let management = "https://guest:guest@localhost:\(fixture.privateServers.servers.adminTLSPort)"
            func doctor(_ settings: [String: String]) async throws -> (status: Int32, errors: String) {
                let result = try await run(
                    TestEnvironment.binaries + "/dead-letter", ["doctor", "--url", management, "--json"],
                    environment: settings.merging(["FAST_RETRY": "1"]) { $1 })
                return (result.status, result.errors)
            }
            // The status is 1 because the doctor connects, and reports the services that are not running.
            #expect(try await doctor(fixture.settings()).status == 1)
            let refused = try await doctor(fixture.settings(authority: "stranger"))
            #expect(refused.status == 4)
            #expect(refused.errors.contains("localhost") && refused.errors.contains("TLS_CA_FILE"))
        }
    }

    @Test("refuse an untrusted certificate with a message that names the setting and the server")
    func refused() async throws {
        try await Self.with("tls-refused") { fixture in
            let system = fixture.system
            let amqp = fixture.privateServers.servers.amqpsPort
            let sql = fixture.privateServers.servers.postgresPort
            let redis = "localhost:\(fixture.redis.port)"
            func expectRefusal(_ settings: [String: String], _ service: String, _ parts: String...) async throws {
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
            let untrusted = fixture.settings(authority: "stranger")
            try await expectRefusal(untrusted, "pricing", "localhost:\(amqp)", "not signed by a CA in TLS_CA_FILE")
            try await expectRefusal(untrusted, "booking-intake", "localhost", sql, "not signed by a CA in TLS_CA_FILE")
            try await expectRefusal(untrusted, "stats", redis, "not signed by a CA in TLS_CA_FILE")
            let wrongHost = fixture.settings(host: "127.0.0.1")
            try await expectRefusal(wrongHost, "pricing", "127.0.0.1:\(amqp)", "does not match the host in AMQP_URL")
            try await expectRefusal(
                wrongHost, "booking-intake", "127.0.0.1", "does not match host name", "DATABASE_URL")
            try await expectRefusal(
                wrongHost, "stats", "127.0.0.1:\(fixture.redis.port)", "does not match the host in REDIS_URL")
            let plaintext = ["DATABASE_URL": TestEnvironment.shared.databaseURL("postgres")]
            try await expectRefusal(
                fixture.settings().merging(plaintext) { $1 }, "booking-intake", "does not support SSL",
                "sslmode=disable")
            let withoutCertificate = fixture.settings(certificate: nil)
            try await expectRefusal(withoutCertificate, "pricing", "localhost:\(amqp)", "require a client certificate")
            try await expectRefusal(withoutCertificate, "booking-intake", "localhost", sql, "TLS_CERT_FILE")
            try await expectRefusal(withoutCertificate, "stats", redis, "require a client certificate")

            try await fixture.authority.certify("server", in: fixture.privateServers.folder + "/tls", isExpired: true)
            for server in ["rabbitmq", "postgres"] {
                try await fixture.privateServers.act("stop", server)
                try await fixture.privateServers.act("start", server)
            }
            try await expectRefusal(fixture.settings(), "pricing", "localhost:\(amqp)", "has expired", "TLS_CA_FILE")
            try await expectRefusal(
                fixture.settings(), "booking-intake", "localhost", sql, "has expired", "TLS_CA_FILE")
            let expired = try await ExtraServer.redis(tls: fixture.privateServers.folder + "/tls")
            let settings = fixture.settings().merging(["REDIS_URL": "rediss://localhost:\(expired.port)"]) { $1 }
            try await expectRefusal(settings, "stats", "localhost:\(expired.port)", "has expired", "TLS_CA_FILE")
        }
    }
}
