import CarameloConnections
import CarameloSupport
import Foundation
import Testing

@testable import CarameloRedis

/// These tests start their own Redis, which requires TLS and a client certificate.
@Suite("TLS", .enabled(if: serverURL != nil, serverIsMissing))
struct TLSTests {
    /// Runs `body` with new certificates in a temporary folder.
    private func withCertificates(
        _ body: (_ folder: String, _ authority: CertificateAuthority) async throws -> Void
    ) async throws {
        let folder = TestEnvironment.folder + "/redis-tls-\(UInt32.random(in: 0...(.max)))"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let authority = try await CertificateAuthority(in: folder + "/authority")
        try await authority.certify("server", in: folder)
        try await authority.certify("client", in: folder)
        try await body(folder, authority)
    }

    private func connect(
        _ server: ExtraServer, _ folder: String, scheme: String = "rediss", host: String = "localhost",
        authorities: String = "ca.pem", isKnown: Bool = true
    ) throws -> RedisConnection {
        let ours = ["TLS_CERT_FILE": folder + "/client.pem", "TLS_KEY_FILE": folder + "/client.key"]
        let files = try TLSFiles { variable in
            variable == "TLS_CA_FILE" ? "\(folder)/\(authorities)" : isKnown ? ours[variable] : nil
        }
        return RedisConnection(address: try RedisAddress(url: "\(scheme)://\(host):\(server.port)", files: files))
    }

    @Test(
        "Large and small values are transferred, and a killed connection is replaced",
        arguments: ["TLSv1.2", "TLSv1.3"])
    func working(version: String) async throws {
        try await withCertificates { folder, _ in
            let server = try await ExtraServer.redis(tls: folder, ["--tls-protocols", version])
            let redis = try connect(server, folder)
            let text = String(repeating: "0123456789abcdef", count: 500_000)
            #expect(try await redis.command("SET", "large", text) == .text("OK"))
            #expect(try await redis.command("GET", "large") == .text(text))
            for number in 1...100 { #expect(try await redis.command("INCR", "number") == .integer(number)) }
            let id = try await redis.command("CLIENT", "ID")
            #expect(try await redis.command("CLIENT", "ID") == id)
            _ = try await connect(server, folder).command("CLIENT", "KILL", "ID", "\(id.int ?? 0)")
            #expect(try await redis.command("CLIENT", "ID") != id)
        }
    }

    @Test("If either side's certificate is refused, the error names the server and the setting")
    func refused() async throws {
        try await withCertificates { folder, authority in
            let server = try await ExtraServer.redis(tls: folder)
            func refusal(_ redis: RedisConnection) async throws -> String {
                let error = try await #require(throws: RedisError.self) { try await redis.command("PING") }
                #expect(error.code == .connectionLost && error.isUnavailable)
                #expect(error.description.contains(":\(server.port): "))
                return error.description
            }
            _ = try await CertificateAuthority(in: folder + "/stranger")
            let stranger = try await refusal(connect(server, folder, authorities: "stranger/ca.pem"))
            #expect(stranger.contains("not signed by a CA in TLS_CA_FILE"))
            let missing = try await refusal(connect(server, folder, authorities: "client.key"))
            #expect(missing.contains("TLS_CA_FILE: there are no certificates in"))
            let elsewhere = try await refusal(connect(server, folder, host: "127.0.0.1"))
            #expect(elsewhere.contains("does not match the host in REDIS_URL"))
            let unknown = try await refusal(connect(server, folder, isKnown: false))
            #expect(unknown.contains("require a client certificate") && !unknown.contains("TLS_CERT_FILE"))
            let plain = try await refusal(connect(server, folder, scheme: "redis"))
            #expect(plain.contains("rediss://"))

            try await authority.certify("server", in: folder, isExpired: true)
            let expired = try await ExtraServer.redis(tls: folder)
            let error = await #expect(throws: RedisError.self) {
                try await connect(expired, folder).command("PING")
            }
            #expect(error?.description.contains("has expired") == true)
        }
    }

    @Test("The error for a server without TLS says so")
    func plainServer() async throws {
        try await withCertificates { folder, _ in
            let server = try await ExtraServer.redis()
            let error = await #expect(throws: RedisError.self) { try await connect(server, folder).command("PING") }
            #expect(error?.description.contains("TLS") == true)
        }
    }
}
