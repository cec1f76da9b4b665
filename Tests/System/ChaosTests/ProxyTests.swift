import CarameloSupport
import Foundation
import Synchronization
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: network faults of the proxy", .serialized)
struct ProxyTests {
    /// The result of sending four bytes through a proxy to a server that sends them back.
    private enum Echo: Equatable { case whole, nothing, closed, reset }

    private let server = Server()
    /// The time limit in milliseconds after which a test counts as hung.
    private let hang = Int32(hangSeconds * 1_000)

    private func withProxy(_ body: (Proxy) async throws -> Void) async throws {
        let proxy = try Proxy(to: server.port)
        try await body(proxy)
        proxy.stop()
    }

    private func change(_ proxy: Proxy, _ network: Proxy.Network) async throws {
        proxy.set(network)
        try await Task.sleep(for: .milliseconds(100))
    }

    private func echo(_ socket: Int32, sending: Bool = true, within milliseconds: Int32 = 300) -> Echo {
        if sending, send(socket, [1, 2, 3, 4] as [UInt8], 4, Int32(MSG_NOSIGNAL)) < 0, errno != EAGAIN {
            return .reset
        }
        var file = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
        guard poll(&file, 1, milliseconds) > 0 else { return .nothing }
        var bytes: [UInt8] = [0, 0, 0, 0]
        switch recv(socket, &bytes, 4, 0) {
        case 4: return bytes == [1, 2, 3, 4] ? .whole : .closed
        case 0: return .closed
        default: return .reset
        }
    }

    private func connection(to proxy: Proxy) throws -> Int32 { try #require(Socket.connect(to: proxy.port)) }

    @Test("forwards data in both directions, and the end of a connection")
    func fine() async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            server.hangUp()
            #expect(echo(socket, sending: false, within: hang) == .closed)
        }
    }

    @Test(
        "holds data back in a blocked direction, and delivers it later",
        arguments: [Proxy.Direction.toServer, .toService])
    func blocked(direction: Proxy.Direction) async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            try await change(proxy, .blocked([direction]))
            #expect(echo(socket) == .nothing)
            #expect(echo(try connection(to: proxy)) == .nothing)
            try await change(proxy, .fine)
            #expect(echo(socket, sending: false, within: hang) == .whole)
        }
    }

    @Test("resets all connections while the network is cut, and accepts new ones afterwards")
    func cut() async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            try await change(proxy, .cut)
            #expect(echo(socket) == .reset)
            #expect(echo(try connection(to: proxy)) == .reset)
            try await change(proxy, .fine)
            #expect(echo(try connection(to: proxy), within: hang) == .whole)
        }
    }

    @Test("leaves the service's half-open connections open until the network is repaired")
    func halfOpen() async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            try await change(proxy, .halfOpen)
            #expect(echo(socket) == .nothing)
            #expect(echo(try connection(to: proxy), within: hang) == .whole)
            try await change(proxy, .fine)
            #expect(echo(socket, sending: false) == .reset)
        }
    }

    @Test("delays data on a slow network")
    func slow() async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            try await change(proxy, .slow(200))
            let start = ContinuousClock.now
            #expect(echo(socket, within: hang) == .whole)
            #expect(ContinuousClock.now - start >= .milliseconds(400))
        }
    }

    @Test("refuses or ignores new connections, and leaves existing ones alone")
    func refusing() async throws {
        try await withProxy { proxy in
            let socket = try connection(to: proxy)
            #expect(echo(socket, within: hang) == .whole)
            try await change(proxy, .refusing)
            #expect(echo(try connection(to: proxy)) == .reset)
            try await change(proxy, .swallowing)
            #expect(echo(try connection(to: proxy)) == .nothing)
            #expect(echo(socket, within: hang) == .whole)
        }
    }
}

/// A server on loopback that sends all data back.
private final class Server: Sendable {
    let port: Int
    private let listener: Int32
    private let latest = Mutex<Int32>(-1)

    init() {
        (listener, port) = (try? Socket.listen()) ?? (-1, 0)
        _ = fcntl(listener, F_SETFL, 0)
        Thread { [self] in
            while case let socket = accept(listener, nil, nil), socket >= 0 { serve(socket) }
        }.start()
    }

    private func serve(_ socket: Int32) {
        latest.withLock { $0 = socket }
        Thread {
            var bytes = [UInt8](repeating: 0, count: 64)
            while case let count = recv(socket, &bytes, bytes.count, 0), count > 0 {
                _ = send(socket, bytes, count, Int32(MSG_NOSIGNAL))
            }
            close(socket)
        }.start()
    }

    /// Closes the latest connection without a reset.
    func hangUp() { latest.withLock { _ = shutdown($0, Int32(SHUT_RDWR)) } }
}
