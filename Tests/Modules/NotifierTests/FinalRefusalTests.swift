import CarameloSMTP
import Testing

@testable import CarameloNotifier

@Suite("A refused mail")
struct FinalRefusalTests {
    /// The seconds from a mail's first attempt to each of its attempts.
    private static let schedule = [0, 1, 6, 36, 156, 756, 1_356]
    /// Stalwart, maddy and mox also deny relaying with this status.
    private static let unknownUser = "550 5.1.1 No such user"

    /// Sends mails, and retries those that the server refuses.
    /// - Parameters:
    ///   - mails: the second of each mail's first attempt, and its address.
    ///   - accepts: whether the server accepts an address at a second.
    ///   - reply: the server's refusal of an address.
    /// - Returns: for each address that was given up, the seconds since the first attempt.
    private func givenUp(
        _ mails: [(Int, String)], reply: (String) -> String = { _ in FinalRefusalTests.unknownUser },
        accepts: (String, Int) -> Bool
    ) -> [String: Int] {
        let attempts = mails.enumerated().flatMap { index, mail in
            Self.schedule.enumerated().map { (second: mail.0 + $1, index: index, retries: $0) }
        }
        let replica = SimulatedReplica()
        var (finished, givenUp) = (Set<Int>(), [String: Int]())
        for (second, index, retries) in attempts.sorted(by: <) where !finished.contains(index) {
            let (address, waited) = (mails[index].1, Self.schedule[retries])
            let refusal = SMTPRefusal.recipient(reply(address))
            let result = accepts(address, second) ? SMTPResult.sent : .refused(refusal)
            let attempt = replica.attempt(
                address, result, at: second, waited: waited, earlierReply: retries > 0 ? reply(address) : nil)
            if result == .sent {
                finished.insert(index)
            } else if replica.attempts.isFinal(refusal, of: attempt, afterRetries: retries) {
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

    /// A server that accepts a number of mails within any period of some seconds, or within each such period.
    private func limit(_ count: Int, seconds: Int, isSliding: Bool) -> (String, Int) -> Bool {
        var accepted: [Int] = []
        return { _, second in
            accepted.removeAll { isSliding ? $0 <= second - seconds : $0 / seconds < second / seconds }
            guard accepted.count < count else { return false }
            accepted.append(second)
            return true
        }
    }

    @Test(
        "is kept under a rate limit, with or without new mails beside the backlog",
        arguments: [(12, 10, 30), (12, 5, 100), (1, 1, 20), (20, 30, 90), (60, 60, 200), (100, 600, 150)], [0, 3, 8])
    func rateLimit(server: (Int, Int, Int), tenthsOfLimitInNewMails: Int) {
        let (count, seconds, backlog) = server
        let new = 1_400 * count * tenthsOfLimitInNewMails / (10 * seconds)
        let mails = (0..<backlog).map { (0, "waiting\($0)") } + (0..<new).map { (1_400 * $0 / new, "new\($0)") }
        for isSliding in [true, false] {
            let accepts = limit(count, seconds: seconds, isSliding: isSliding)
            #expect(givenUp(mails, accepts: accepts).isEmpty, "sliding: \(isSliding)")
        }
    }

    @Test("is kept if the server limits the mails to a recipient that it has accepted", arguments: [true, false])
    func knownRecipient(isLimit: Bool) {
        let mails = [(0, "agency"), (10, "agency")] + (0..<50).map { ($0, "passenger\($0)") }
        let reply = isLimit ? "550 5.2.1 Too many mails to this user" : Self.unknownUser
        let results = givenUp(mails, reply: { _ in reply }) { address, second in address != "agency" || second == 0 }
        #expect(results == (isLimit ? [:] : ["agency": 36]))
    }

    @Test("is given up for a wrong address, although other mails have met a limit with another status")
    func mistypedBesideLimit() {
        let mails = [(0, "typo"), (0, "limited")] + (1..<50).map { ($0, "passenger\($0)") }
        let results = givenUp(mails, reply: { $0 == "typo" ? Self.unknownUser : "550 Rate limited" }) {
            address, second in
            address != "typo" && second > 0
        }
        #expect(results == ["typo": 36])
    }
}
