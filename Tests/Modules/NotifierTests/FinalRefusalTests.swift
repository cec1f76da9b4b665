import CarameloSMTP
import Testing

@testable import CarameloNotifier

@Suite("A refused mail")
struct FinalRefusalTests {
    /// The seconds from a mail's first attempt to each of its attempts.
    private static let schedule = [0, 1, 6, 36, 156, 756, 1_356]

    /// Sends mails, and retries those that the server refuses.
    /// - Parameters:
    ///   - mails: the second of each mail's first attempt, and its address.
    ///   - accepts: whether the server accepts an address at a second.
    /// - Returns: for each address that was given up, the seconds since the first attempt.
    private func givenUp(_ mails: [(Int, String)], accepts: (String, Int) -> Bool) -> [String: Int] {
        let attempts = mails.enumerated().flatMap { index, mail in
            Self.schedule.enumerated().map { (second: mail.0 + $1, index: index, retries: $0) }
        }
        let replica = SimulatedReplica()
        var (finished, givenUp) = (Set<Int>(), [String: Int]())
        for (second, index, retries) in attempts.sorted(by: <) where !finished.contains(index) {
            let (address, waited) = (mails[index].1, Self.schedule[retries])
            // Stalwart, maddy and mox deny relaying with the status of a bad address.
            let result = accepts(address, second) ? SMTPResult.sent : .refused(.recipient("550 5.1.1 No such user"))
            let attempt = replica.attempt(address, result, at: second, waited: waited)
            if result == .sent {
                finished.insert(index)
            } else if replica.attempts.isRefusalFinal(of: attempt, afterRetries: retries) {
                finished.insert(index)
                givenUp[address] = waited
            }
        }
        return givenUp
    }

    @Test("is given up within a minute while other mails flow", arguments: [1, 5, 15])
    func mistyped(secondsBetweenMails: Int) {
        let mails = (0..<200).map { ($0 * secondsBetweenMails, $0 % 40 == 7 ? "typo\($0)" : "good\($0)") }
        let results = givenUp(mails) { address, _ in address.hasPrefix("good") }
        #expect(Array(results.values) == [36, 36, 36, 36, 36])
    }

    @Test("is kept while no other mail is sent, and given up when other mails follow")
    func quiet() {
        #expect(givenUp([(0, "good"), (5, "typo")]) { address, _ in address != "typo" }.isEmpty)
        let later = givenUp([(0, "typo"), (300, "a"), (500, "b")]) { address, _ in address != "typo" }
        #expect(later == ["typo": 756])
    }

    @Test("is kept if the sender is blocked, whenever the block begins", arguments: [0, 1, 10, 100], [1, 20])
    func blocked(blockStart: Int, mailsPerSecond: Int) {
        let mails = (0..<(blockStart + 1) * mailsPerSecond).map { ($0 / mailsPerSecond, "passenger\($0)") }
        #expect(givenUp(mails) { _, second in second < blockStart }.isEmpty)
    }

    @Test("is kept if the server accepts only the airline's own addresses")
    func relayingDenied() {
        let mails = (0..<300).map { ($0, $0 % 5 == 0 ? "staff\($0 % 3)" : "passenger\($0)") }
        #expect(givenUp(mails) { address, _ in address.hasPrefix("staff") }.isEmpty)
    }
}
