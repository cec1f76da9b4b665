import CarameloSupport
import Glibc
import NIOCore
import Testing

@testable import CarameloRuntime

/// Whether this machine has the IPv6 loopback address.
private let hasIPv6 = ((try? System.enumerateDevices()) ?? []).contains { $0.address?.ipAddress == "::1" }

@Suite("HTTP at the operations port")
struct HTTPTests {
    /// Runs a test with a server that has a streamed download at `/export`, and otherwise echoes the host, target and
    /// body size.
    private func withServer(host: String = "127.0.0.1", _ test: (UInt16) async throws -> Void) async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port, host: host, idleTimeout: 300) { request in
            guard request.path == "/export" else {
                let body = request.path == "/unread" ? [] : await request.body(upTo: 5)
                return Response(text: "\(request.host ?? "-") \(request.target) \(body?.count ?? -1)")
            }
            let isHead = request.method == "HEAD"
            let fails = request.query == "fails"
            return Response(
                type: "text/plain",
                .pieces { send in
                    #expect(!isHead, "the export is made")
                    for piece in ["one", "two"] { try await send(Array(piece.utf8)) }
                    if fails { throw CancellationError() }
                })
        }
        defer { server.cancel() }
        try await test(port)
    }

    /// The status line and headers of a response, without the date.
    private func head(of response: String) -> [Substring] {
        response.split(separator: "\r\n", omittingEmptySubsequences: false).prefix { !$0.isEmpty }
            .filter { !$0.hasPrefix("Date:") }
    }

    @Test("HEAD gets the same headers as GET, and no body", arguments: ["/livez", "/readyz", "/metrics", "/export"])
    func heads(path: String) async throws {
        try await withServer { port in
            let whole = try await Connection(to: port).ask("GET \(path) HTTP/1.1\r\n\r\n")
            let response = try await Connection(to: port).ask("HEAD \(path) HTTP/1.1\r\n\r\n")
            #expect(head(of: response) == head(of: whole).filter { !$0.hasPrefix("Transfer-Encoding") })
            #expect(response.firstRange(of: "\r\n\r\n")?.upperBound == response.endIndex)
        }
    }

    @Test("an HTTP/1.0 client gets no chunks, and a reset if the body is incomplete", arguments: [false, true])
    func noChunks(fails: Bool) async throws {
        try await withServer { port in
            let client = try Connection(to: port)
            let response = try await client.ask("GET /export\(fails ? "?fails" : "") HTTP/1.0\r\n\r\n")
            #expect(!response.contains("chunked") && (fails || response.hasSuffix("\r\n\r\nonetwo")))
            #expect(client.wasReset == fails)
        }
    }

    @Test("100 Continue is sent when the body is read", arguments: ["Content-Length: 2", "Transfer-Encoding: chunked"])
    func expectContinue(framing: String) async throws {
        try await withServer { port in
            let client = try Connection(to: port)
            let head = "POST / HTTP/1.1\r\nExpect: 100-Continue\r\n\(framing)\r\n\r\n"
            #expect(try await client.ask(head, until: "\r\n\r\n") == "HTTP/1.1 100 Continue\r\n\r\n")
            let response = try await client.ask(framing.hasPrefix("Content") ? "ab" : "2\r\nab\r\n0\r\n\r\n")
            #expect(response.hasPrefix("HTTP/1.1 200 ") && response.hasSuffix("- / 2"))
        }
    }

    @Test(
        "no interim response precedes the final response",
        arguments: [
            ("POST / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 6\r\n\r\n", 200, "- / -1"),
            ("POST /unread HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n", 200, "- /unread 0"),
            ("POST / HTTP/1.0\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\nab", 200, "- / 2"),
            ("POST / HTTP/1.1\r\nExpect: 100-continue, miracle\r\n\r\n", 417, "100-continue"),
            ("POST / HTTP/1.1\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 501, "chunked"),
            ("POST / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 400, "Connection: close"),
            ("GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n", 400, "more than one Host"),
            ("GET http://[::1]:80?x HTTP/1.1\r\nHost: other\r\n\r\n", 200, "[::1]:80 /?x 0"),
            ("GET /?to=http://a/b HTTP/1.1\r\nHost: h\r\nConnection: keep-alive\r\n\r\n", 200, "h /?to=http://a/b 0"),
            ("DELETE /metrics HTTP/1.1\r\n\r\n", 405, "\r\nAllow: GET, HEAD\r\n"),
        ])
    func finalResponse(request: String, status: Int, part: String) async throws {
        try await withServer { port in
            let response = try await Connection(to: port).ask(request)
            #expect(response.hasPrefix("HTTP/1.1 \(status) ") && response.contains(part), "\(response)")
        }
    }

    @Test(":: serves IPv4 and IPv6", arguments: ["::", "[::]"])
    func bothKinds(host: String) async throws {
        try await withServer(host: host) { port in
            for address in hasIPv6 ? ["127.0.0.1", "::1"] : ["127.0.0.1"] {
                let response = try await Connection(to: port, host: address).ask("GET /livez HTTP/1.0\r\n\r\n")
                #expect(response.hasSuffix("alive\n"))
            }
        }
    }

    @Test("only :: falls back to IPv4, and only if IPv6 is unavailable")
    func fallback() async throws {
        func bound(_ host: String, failingWith code: Int32) async -> String? {
            try? await ListeningAddress.bind(host, port: 80) { address in
                if address.protocol == .inet6 { throw IOError(errnoCode: code, reason: "socket") }
                return address.ipAddress ?? ""
            }
        }
        #expect(await bound("::", failingWith: EAFNOSUPPORT) == "0.0.0.0")
        #expect(await bound("::", failingWith: EADDRINUSE) == nil)
        #expect(await bound("::1", failingWith: EAFNOSUPPORT) == nil)
    }
}
