import Synchronization
import Testing

@testable import CarameloRuntime

@Suite("Probing a server") struct ProberTests {
    private final class Server: Sendable {
        enum Behavior { case healthy, refusing, silent }
        struct Refused: Error, CustomStringConvertible { let description = "refused" }

        let behavior = Mutex(Behavior.healthy)
        let checks = Mutex(0)

        func check() async throws {
            checks.withLock { $0 += 1 }
            while behavior.withLock({ $0 }) == .silent { try await Task.sleep(for: .milliseconds(1)) }
            if behavior.withLock({ $0 }) == .refusing { throw Refused() }
        }
    }

    private let server = Server()

    /// Runs rounds. Each check ends before the next round, unless the server is silent.
    private func rounds(_ count: Int, of prober: Prober, while behavior: Server.Behavior) async throws -> [Prober
        .Status]
    {
        server.behavior.withLock { $0 = behavior }
        var statuses: [Prober.Status] = []
        for _ in 0...count {
            while behavior != .silent, prober.isRunning { try await Task.sleep(for: .milliseconds(1)) }
            if statuses.count < count { statuses.append(prober.round()) }
        }
        return statuses
    }

    @Test("a server is unavailable after three rounds of failures, and available after one success")
    func refusing() async throws {
        let prober = Prober(interval: 1, check: server.check)
        #expect(try await rounds(2, of: prober, while: .healthy) == [.unknown, .available])
        #expect(
            try await rounds(4, of: prober, while: .refusing)
                == [.available, .unknown, .unknown, .unavailable("refused")])
        #expect(try await rounds(2, of: prober, while: .healthy) == [.unavailable("refused"), .available])
    }

    @Test("a server that hangs is also unavailable after three rounds, and is checked only once")
    func silent() async throws {
        let prober = Prober(interval: 1, check: server.check)
        #expect(
            try await rounds(4, of: prober, while: .silent)
                == [.unknown, .unknown, .unknown, .unavailable("it does not answer")])
        _ = try await rounds(0, of: prober, while: .healthy)
        #expect(server.checks.withLock { $0 } == 1)
        #expect(prober.round() == .available)
    }

    @Test("a single failure does not make the server unavailable")
    func blip() async throws {
        let prober = Prober(interval: 1, check: server.check)
        var statuses: [Prober.Status] = []
        for behavior in [Server.Behavior.refusing, .healthy, .refusing, .healthy, .healthy] {
            statuses += try await rounds(1, of: prober, while: behavior)
        }
        #expect(statuses == [.unknown, .unknown, .available, .unknown, .available])
    }

    @Test("an expensive check runs only in some rounds")
    func interval() async throws {
        _ = try await rounds(10, of: Prober(interval: 5, check: server.check), while: .healthy)
        #expect(server.checks.withLock { $0 } == 2)
    }
}
