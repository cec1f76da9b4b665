import CarameloSupport
import Foundation
import Testing

@Suite("Operations port", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct OperationsPortTests {
    @Test("answers HTTP/1.0 and 1.1 completely, and closes the connection")
    func versions() async throws {
        try await TestSystem.with(["pricing"]) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            for request in [
                "GET /readyz HTTP/1.0\r\n\r\n", "GET /readyz HTTP/1.0\r\nConnection: keep-alive\r\n\r\n",
                "GET /readyz HTTP/1.1\r\nHost: h\r\n\r\n",
                "GET /readyz HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n",
            ] {
                let response = try #require(try await pricing.exchange(request), "\(request) was not closed")
                #expect(response.hasPrefix("HTTP/1.1 200 OK\r\n"))
                #expect(response.lowercased().contains("\r\nconnection: close\r\n"))
                #expect(response.hasSuffix("\r\n\r\nready\n"))
            }
            let metrics = try #require(try await pricing.exchange("GET /metrics HTTP/1.0\r\n\r\n"))
            let parts = metrics.components(separatedBy: "\r\n\r\n")
            #expect(parts[0].lowercased().contains("content-length: \(parts[1].utf8.count)"))
            #expect(try await pricing.exchange("GET /nothing HTTP/1.0\r\n\r\n")?.hasPrefix("HTTP/1.1 404") == true)
        }
    }

    @Test("refuses proxied requests if the service has a web page, whose ingress would expose the port")
    func proxies() async throws {
        try await TestSystem.with(["pricing", "dead-letter"]) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            let deadLetter = try #require(system.replicas(of: "dead-letter").first)
            for path in ["/livez", "/readyz", "/metrics"] {
                for header in ["X-Forwarded-For", "X-Forwarded-Host", "X-Real-IP", "Forwarded"] {
                    #expect(try await deadLetter.ask(path, headers: [header: "192.0.2.1"]).status == 404)
                    #expect(try await pricing.ask(path, headers: [header: "192.0.2.1"]).status == 200)
                }
                // The sidecars of a service mesh send this header.
                #expect(try await deadLetter.ask(path, headers: ["X-Forwarded-Proto": "http"]).status == 200)
            }
        }
    }

    @Test("survives a request with too many headers")
    func headers() async throws {
        try await TestSystem.with(["pricing"]) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            let headers = (1...3_000).map { "X-\($0): 1\r\n" }.joined()
            _ = try await pricing.exchange("GET /livez HTTP/1.1\r\nHost: h\r\n\(headers)\r\n")
            #expect(pricing.isRunning)
            #expect(try await pricing.get("livez").status == 200)
        }
    }
}
