import Synchronization
import Testing

@testable import CarameloRuntime

@Suite("Probing a server") struct ProberTests {
    private final class Server: Sendable {
        enum Behavior { case healthy, refusing, silent }
        struct Refused: Error, CustomStringConvertible { let description = "refused" }

        let behavior = Mutex(Behavior.healthy)
        let checks = Mutex(0)
        let responses = Mutex(0)

        var probe: ServerProbe { ServerProbe("server", responses: { self.responses.withLock { $0 } }, check: check) }

        func check() async throws {
            checks.withLock { $0 += 1 }
            while behavior.withLock({ $0 }) == .silent { try await Task.sleep(for: .milliseconds(1)) }
            if behavior.withLock({ $0 }) == .refusing { throw Refused() }
        }
    }

    private let server = Server()

    /// Runs rounds. Each check ends before the next round, unless the server is silent.
    /// - Returns: the server's problem after each round.
    @discardableResult
    private func rounds(_ count: Int, of prober: Prober, while behavior: Server.Behavior) async throws -> [String?] {
        server.behavior.withLock { $0 = behavior }
        var problems: [String?] = []
        for _ in 0..<count {
            prober.round()
            while behavior != .silent, prober.isRunning { try await Task.sleep(for: .milliseconds(1)) }
            problems.append(prober.state?.problem)
        }
        return problems
    }

    @Test("an error makes a server unavailable at once, but causes a handover only after three further rounds")
    func refusing() async throws {
        let prober = Prober(server.probe)
        #expect(prober.state == nil)
        #expect(try await rounds(3, of: prober, while: .refusing) == ["refused", "refused", "refused"])
        #expect(prober.lastingProblem == nil)
        try await rounds(1, of: prober, while: .refusing)
        #expect(prober.lastingProblem == "refused")
        try await rounds(1, of: prober, while: .healthy)
        #expect(prober.state == .working && prober.lastingProblem == nil)
    }

    @Test("a server that hangs is unavailable after three rounds, and is checked only once")
    func silent() async throws {
        let prober = Prober(server.probe)
        #expect(try await rounds(4, of: prober, while: .silent) == [nil, nil, nil, "it does not answer"])
        #expect(prober.lastingProblem != nil && server.checks.withLock { $0 } <= 1)
        #expect(try await rounds(1, of: prober, while: .healthy) == [nil])
    }

    @Test("a server that responds to other requests is only slow, however long the check takes")
    func slow() async throws {
        let prober = Prober(server.probe)
        try await rounds(1, of: prober, while: .healthy)
        for _ in 1...10 {
            try await rounds(2, of: prober, while: .silent)
            server.responses.withLock { $0 += 1 }
        }
        #expect(prober.state == .slow && prober.lastingProblem == nil)
        try await rounds(1, of: prober, while: .healthy)
    }

    @Test("an expensive check runs only in some rounds")
    func interval() async throws {
        try await rounds(10, of: Prober(server.probe, interval: 5), while: .healthy)
        #expect(server.checks.withLock { $0 } == 2)
    }
}
