import CarameloAMQP
import Testing

@testable import CarameloRuntime

@Suite("Connections that open together") struct SharedDeclarationTests {
    private let clock = ManualClock()
    private let shared: SharedDeclaration

    init() { shared = SharedDeclaration { [clock] in clock.now } }

    /// The seconds for which a second connection waits for a running declaration before it takes over.
    /// - Parameter replies: how often the broker replies to the first connection, once a second.
    private func secondsUntilTakeover(replies: Int) throws -> Int? {
        var (seconds, takeover) = (0, Int?.none)
        try shared.once { () throws(AMQPError) in
            try shared.once {
                takeover = seconds
            } pause: {
                seconds += 1
                clock.advance(seconds: 1)
                if seconds <= replies { shared.recordReply() }
            }
        }
        return takeover
    }

    private func declaresAtOnce() throws -> Bool {
        var hasDeclared = false
        try shared.once {
            hasDeclared = true
        } pause: {
            Issue.record("it waits although no declaration is running")
            clock.advance(seconds: 1)
        }
        return hasDeclared
    }

    @Test("wait for the first while the broker replies, and take over after 2 s of silence", arguments: [0, 3])
    func slow(replies: Int) throws {
        #expect(try secondsUntilTakeover(replies: replies) == replies + 2)
    }

    @Test("wait for one heartbeat interval at most")
    func endless() throws {
        #expect(try secondsUntilTakeover(replies: 1_000) == Int(AMQPConnection.Limits.heartbeatSeconds))
    }

    @Test("share a declaration for a second after its end, however long it took")
    func finished() throws {
        try shared.once { clock.advance(seconds: 3) }
        #expect(try !declaresAtOnce())
        clock.advance(seconds: 1)
        #expect(try declaresAtOnce())
    }

    @Test("declare again if the first fails")
    func failed() throws {
        try? shared.once { () throws(AMQPError) in throw AMQPError(.connectionLost, "the node is gone") }
        #expect(try declaresAtOnce())
    }
}
