import CarameloSupport
import Synchronization
import Testing

@testable import CarameloRuntime

@Suite("Connections to the operations port")
struct ConnectionLimitTests {
    @Test("a connection is closed if its client does not read the response")
    func unreadResponse() async throws {
        let port = UInt16(try FreePort.take())
        let (ending, end) = AsyncStream<Void>.makeStream()
        let server = try await serve(on: port) { _ in
            Response(
                type: "text/plain",
                .pieces { send in
                    defer { end.finish() }
                    while true { try await send(Array(repeating: UInt8(ascii: "x"), count: 1 << 20)) }
                })
        }
        defer { server.cancel() }
        let client = try Connection(to: port)
        client.send("GET /endless HTTP/1.0\r\n\r\n")
        for await _ in ending {}
        withExtendedLifetime(client) {}
    }

    @Test("a connection is closed if its request arrives too slowly")
    func trickling() async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port) { Response(text: "\(await $0.body(upTo: 4_000)?.count ?? -1)") }
        defer { server.cancel() }
        let client = try Connection(to: port)
        client.send("POST /login HTTP/1.1\r\nContent-Length: 4000\r\n\r\n")
        try await eventually("it is closed") { !client.send("x") }
    }

    @Test(
        "a page receives the request as it was sent, and an invalid request is refused",
        arguments: [
            ("GET /a/b?x=1%202&y HTTP/1.1\r\nCookie: m=1; n=a=b\r\n\r\n", "200", "GET /a/b x=1%202&y a=b 0"),
            ("GET http://host:80/a?x HTTP/1.1\r\nCookie: an=1\r\ncookie: n=2\r\n\r\n", "200", "GET /a x 2 0"),
            (
                "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n0\r\n\r\n", "200",
                "POST /  - 3"
            ),
            ("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\n123456789", "200", "POST /  - too large"),
            ("GET /one HTTP/1.1\r\n\r\nGET /two HTTP/1.1\r\n\r\n", "200", "GET /one  - 0"),
            ("GET /one HTTP/1.0\r\n\r\nnonsense", "200", "GET /one  - 0"),
            ("HEAD / HTTP/1.1\r\n\r\n", "200", ""),
            ("nonsense\r\n\r\n", "400", "the request is not valid HTTP, or its headers are too large\n"),
        ])
    func requests(request: String, status: String, body: String) async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port, idleTimeout: 60) { request in
            let size = await request.body(upTo: 8).map { "\($0.count)" } ?? "too large"
            return Response(
                text: "\(request.method) \(request.path) \(request.query) \(request.cookie("n") ?? "-") \(size)")
        }
        defer { server.cancel() }
        let response = try await Connection(to: port).ask(request)
        #expect(response.hasPrefix("HTTP/1.1 \(status) ") && response.hasSuffix("\r\n\r\n" + body), "\(response)")
    }

    @Test("a body that fails has no last chunk, so that the client sees it is incomplete", arguments: [false, true])
    func incomplete(fails: Bool) async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port, idleTimeout: 60) { _ in
            Response(
                type: "text/plain",
                .pieces { send in
                    // An empty chunk would be the last.
                    for piece in ["one", "", "two"] { try await send(Array(piece.utf8)) }
                    if fails { throw CancellationError() }
                })
        }
        defer { server.cancel() }
        let response = try await Connection(to: port).ask("GET /export HTTP/1.1\r\n\r\n")
        #expect(response.hasSuffix("\r\n\r\n3\r\none\r\n3\r\ntwo\r\n" + (fails ? "" : "0\r\n\r\n")), "\(response)")
    }

    @Test("an idle connection is closed")
    func silent() async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port)
        defer { server.cancel() }
        #expect(try await Connection(to: port).ask("") == "")
    }

    @Test(
        "idle connections do not lock other clients out, because the oldest are closed",
        arguments: [
            "", "GET /rea", "POST /login HTTP/1.1\r\nContent-Length: 9999\r\n\r\n1", "GET /login HTTP/1.1\r\n\r\n",
        ])
    func idle(sent: String) async throws {
        let port = UInt16(try FreePort.take())
        let server = try await serve(on: port, idleTimeout: 3_600) {
            Response(text: "\(await $0.body(upTo: 9_999) ?? [])")
        }
        defer { server.cancel() }
        let idle = try (0..<10).map { _ in try Connection(to: port) }
        for client in idle { client.send(sent) }
        // The server may still be accepting these connections.
        for (path, end) in ["/readyz": "service: starting\n", "/login": "[]"] {
            try await eventually("\(path) is answered") {
                try await Connection(to: port).ask("GET \(path) HTTP/1.0\r\n\r\n").hasSuffix(end)
            }
        }
        // A client detects a closed connection only when it sends.
        try await eventually("no more than the limit stay open") { idle.count { $0.send("X") } <= 2 }
    }

    @Test("requests above the concurrency limit are refused immediately, except for probes")
    func busy() async throws {
        let port = UInt16(try FreePort.take())
        let progress = Progress()
        let server = try await serve(on: port, idleTimeout: 60) { request in
            guard request.path == "/slow" else { return Response(text: "done") }
            progress.begun.add(1, ordering: .relaxed)
            while !progress.mayEnd.load(ordering: .relaxed), (try? await Task.sleep(for: .milliseconds(10))) != nil {}
            return Response(text: "done")
        }
        defer { server.cancel() }
        func get(_ path: String) async throws -> String {
            try await Connection(to: port).ask("GET \(path) HTTP/1.0\r\n\r\n")
        }
        let slow = try [Connection(to: port), Connection(to: port)]
        for client in slow { client.send("GET /slow HTTP/1.0\r\n\r\n") }
        try await eventually("both are being handled") { progress.begun.load(ordering: .relaxed) == 2 }
        let refusal = try await get("/login")
        #expect(refusal.hasPrefix("HTTP/1.1 503 ") && refusal.contains("Retry-After"))
        #expect(refusal.hasSuffix("\r\n\r\nmore than 2 requests are being handled\n"))
        #expect(try await get("/livez").hasSuffix("alive\n"))
        #expect(try await get("/readyz").hasSuffix("service: starting\n"))
        progress.mayEnd.store(true, ordering: .relaxed)
        for client in slow { #expect(try await client.ask("").hasSuffix("done")) }
        try await eventually("there is room again") { try await get("/login").hasSuffix("done") }
    }
}

/// Lets a test hold requests in their handler.
private final class Progress: Sendable {
    let begun = Atomic(0)
    let mayEnd = Atomic(false)
}
