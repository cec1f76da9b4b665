import CarameloMailServer
import Testing

@testable import CarameloSMTP

/// A client that sends mails to a simulated server, and retries each refused mail.
private struct Simulation {
    let reply: String
    private var history = RecipientHistory()
    private var waiting: [(address: MailAddress, attempts: Int)] = []
    private var now = ContinuousClock.now
    private(set) var givenUp: Set<String> = []

    init(reply: String) { self.reply = reply }

    /// Adds mails, and attempts each waiting mail once.
    mutating func round(adding addresses: [String] = [], accepts: (MailAddress) -> Bool) throws {
        let sender = try #require(MailAddress("bookings@mail.airline.example"))
        let due = try addresses.map { (try #require(MailAddress($0)), 0) } + waiting
        waiting = []
        now += .seconds(10)
        for (address, attempts) in due {
            if accepts(address) {
                history.recordAcceptance(of: address, now: now)
                continue
            }
            history.recordRefusal(of: address, reply: reply, now: now)
            let proof = attempts < 3 ? nil : history.proof(against: address, reply: reply, sender: sender, now: now)
            if proof?.allSatisfy({ accepts($0.recipient) == $0.mustBeAccepted }) == true {
                history.forgetRefusal(of: address)
                givenUp.insert(address.description)
            } else {
                waiting.append((address, attempts + 1))
            }
        }
    }
}

private let unclear = "550 Requested action not taken: mailbox unavailable"
private let unclearReplies = [unclear, "553 sorry"]
private let replies = unclearReplies + ["554 5.7.1 Relay access denied", "550 relay not permitted"]

/// Addresses that are spread evenly over a number of domains.
private func addresses(_ name: String, _ count: Int, domains: Int) -> [String] {
    (0..<count).map { "\(name)\($0)@d\($0 % domains).\(name == "staff" ? "company" : "example")" }
}

/// A mail is given up only if the server refuses its recipient repeatedly, has never accepted that recipient, and at the
/// same time accepts comparable recipients.
@Suite("Refusals that name no cause")
struct UnclearRefusalTests {
    @Test("cost no mail if the server accepts only the company's domains", arguments: replies, [0, 1, 2, 12])
    func block(reply: String, earlierMails: Int) throws {
        for guests in [1, 2, 6, 20] {
            for guestDomains in [1, 3, 20] {
                for (staff, companyDomains) in [(1, 1), (2, 1), (30, 1), (4, 2), (30, 5)] {
                    // Without any earlier mail, so few refusals among so many accepted domains look like typos.
                    let isAmbiguous = earlierMails == 0 && staff > 1 && companyDomains >= guests
                    if isAmbiguous, unclearReplies.contains(reply) { continue }
                    var simulation = Simulation(reply: reply)
                    try simulation.round(adding: addresses("early", earlierMails, domains: 2)) { _ in true }
                    let new = [addresses("guest", guests, domains: guestDomains)]
                    for mails in new + [addresses("staff", staff, domains: companyDomains)] + new + [[], [], [], []] {
                        try simulation.round(adding: mails) { $0.domain.hasSuffix(".company") }
                    }
                    #expect(simulation.givenUp.isEmpty, "\(guests) guests, \(staff) staff in \(companyDomains) domains")
                }
            }
        }
    }

    @Test("cost no mail if the server accepts only one address of the same domain", arguments: replies, [0, 1, 30])
    func allowedAddress(reply: String, earlierMails: Int) throws {
        var simulation = Simulation(reply: reply)
        try simulation.round(adding: addresses("early", earlierMails, domains: 1)) { _ in true }
        for mails in [addresses("guest", 2, domains: 1), addresses("clerk", 1, domains: 1), [], [], [], []] {
            try simulation.round(adding: mails) { $0.description.hasPrefix("clerk") }
        }
        #expect(simulation.givenUp.isEmpty)
    }

    @Test("cost no mail under a rate limit", arguments: 2...9, [1, 7])
    func rateLimit(period: Int, domains: Int) throws {
        for slots in 1..<period {
            for mails in [3, 10, 60] {
                var simulation = Simulation(reply: "550 Too many messages")
                var count = 0
                for round in 0..<30 {
                    try simulation.round(adding: round < 10 ? addresses("p\(round)-", mails, domains: domains) : []) {
                        _ in
                        count += 1
                        return count % period < slots
                    }
                }
                #expect(simulation.givenUp.isEmpty, "\(slots) of \(period), \(mails) mails")
            }
        }
    }

    @Test("give up each mistyped address at its fourth attempt while other mails flow", arguments: replies, 1...3)
    func typos(reply: String, count: Int) throws {
        for typoDomain in ["d0.example", "D1.Example"] + (unclearReplies.contains(reply) ? ["d0.exmaple"] : []) {
            var simulation = Simulation(reply: reply)
            let typos = (0..<count).map { "typo\($0)@\(typoDomain)" }
            for round in 0..<4 {
                #expect(simulation.givenUp.isEmpty)
                try simulation.round(adding: addresses("p\(round)-", 3, domains: 3) + (round == 0 ? typos : [])) {
                    !$0.description.hasPrefix("typo")
                }
            }
            #expect(simulation.givenUp == Set(typos))
        }
    }

    @Test("are compared without a test mail", .enabled(if: canUseServer, serverIsMissing))
    func realServer() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server)
        func send(to address: String) async throws -> SMTPResult {
            let result = try await client.send(try mail(to: address), hasFailedOften: true)
            return result == .notSent ? try await send(to: address) : result
        }
        #expect(try await send(to: "ana@example.org") == .sent)
        #expect(try await send(to: "typo@example.org") == .refused(.recipient(unclear)))
        try server.set(#"{"refuses": "\#(unclear)", "own_domains": ["sister.example"]}"#)
        #expect(try await send(to: "clerk@sister.example") == .sent)
        for guest in ["eva@example.org", "teo@example.net"] { #expect(try await send(to: guest) == .deferred(unclear)) }
        #expect(try server.report().mails.map(\.to) == ["ana@example.org", "clerk@sister.example"])
    }
}
