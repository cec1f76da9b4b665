import CarameloContract
import CarameloRuntime
import Testing

@testable import CarameloNotifier

/// The reply of another replica.
enum Peer {
    case sending, logging, waiting, starting, timedOut
    case sendingOf13, failingOf13, loggingOf13

    var reply: ServiceHealth {
        var health = ServiceHealth(of: .notifier)
        if self == .starting { return health }
        let notes: [Peer: String] = [
            .loggingOf13: "SMTP_URL is not set: mails are only logged", .timedOut: "timed out",
        ]
        var server = ServiceHealth.Dependency("mail", problem: self == .failingOf13 ? "554" : nil, note: notes[self])
        if self == .timedOut { server.isSlow = true }
        if [.sending, .logging, .waiting].contains(self) { server.usage = .init(isConfigured: self == .sending) }
        server.usage?.isOnStandby = self == .waiting
        health.dependencies = [server]
        return health
    }
}

@Suite("A replica without a mail server")
struct StandbyTests {
    /// Whether the replica takes mails after each query. A query has a time in seconds, and no peers if it has failed.
    private func takesMails(_ queries: [(Int, [Peer]?)], isComplete: Bool = true) -> [Bool] {
        let start = ContinuousClock.now
        var state = StandbyState.undecided(since: start)
        return queries.map { second, peers in
            let replies = peers.map { PeerReplies(replies: $0.map(\.reply), isComplete: isComplete) }
            state = state.next(after: replies, now: start + .seconds(second))
            return state.reason == nil
        }
    }

    @Test("takes no mails beside a replica with a server", arguments: [Peer.sending, .sendingOf13, .failingOf13])
    func sender(peer: Peer) {
        #expect(takesMails([(0, [.logging, peer]), (900, [peer])]) == [false, false])
        #expect(takesMails([(0, []), (1, [peer])]) == [true, false])
    }

    @Test("keeps logging beside replicas that log, start or do not reply")
    func logging() {
        #expect(
            !takesMails([(0, [.logging, .loggingOf13]), (1, [.starting]), (2, [.timedOut]), (3, nil)]).contains(false))
    }

    @Test("waits for a restart of the sender, but not for ever")
    func restart() {
        #expect(takesMails([(0, [.sending]), (100, []), (144, []), (145, [.waiting])]) == [false, false, false, true])
        #expect(!takesMails([(0, [.sending]), (1, []), (60, nil), (61, []), (200, [.starting])]).contains(true))
    }

    @Test("waits for a limited time at startup if it cannot tell", arguments: [[Peer.starting], [.waiting], nil])
    func doubt(peers: [Peer]?) {
        #expect(takesMails([(0, peers), (44, peers), (45, peers)]) == [false, false, true])
        #expect(takesMails([(0, []), (45, [])], isComplete: false) == [false, true])
    }
}
