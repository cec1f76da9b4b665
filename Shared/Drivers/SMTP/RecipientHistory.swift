/// The recipients that a server has recently accepted or refused. The history decides whether a refusal that does not
/// name its cause concerns only its recipient.
///
/// A mistyped address, a blocked sender and a rate limit can all get the same reply. The recipient is the cause only if
/// the server has never accepted that recipient, and consistently refuses it while accepting comparable recipients.
struct RecipientHistory {
    typealias Instant = ContinuousClock.Instant

    /// A recipient to ask the server about, and the answer that confirms the refusal.
    struct Question {
        let recipient: MailAddress
        let mustBeAccepted: Bool
    }

    private struct Entry {
        let address: MailAddress
        let domain: String
        let time: Instant
    }

    /// The entries are indexed by the address in lower case.
    private var accepted: [String: Entry] = [:]
    private var refused: [String: (entry: Entry, wording: String)] = [:]
    /// When the server last accepted a recipient that it had refused before, by the wording of that refusal.
    private var reversals: [String: Instant] = [:]

    private static let capacity = 2_000
    private static let acceptanceLifetime = Duration.seconds(86_400)
    /// This exceeds the longest retry delay.
    private static let refusalLifetime = Duration.seconds(660)
    private static let reversalLifetime = Duration.seconds(60)
    private static let maxReferenceDomains = 8

    mutating func recordAcceptance(of address: MailAddress, now: Instant = .now) {
        let key = Self.key(address)
        if let wording = refused.removeValue(forKey: key)?.wording {
            reversals = reversals.filter { now - $0.value < Self.reversalLifetime }
            reversals[wording] = now
        }
        accepted[key] = Entry(address: address, domain: address.domain.lowercased(), time: now)
        if accepted.count > Self.capacity { accepted = Self.newerHalf(of: accepted, by: \.time) }
    }

    /// Records a permanent refusal at RCPT that does not name its cause.
    mutating func recordRefusal(of address: MailAddress, reply: String, now: Instant = .now) {
        let entry = Entry(address: address, domain: address.domain.lowercased(), time: now)
        refused[Self.key(address)] = (entry, Self.wording(of: reply))
        if refused.count > Self.capacity { refused = Self.newerHalf(of: refused, by: \.entry.time) }
    }

    /// Forgets the refusal of a recipient whose mail is given up.
    mutating func forgetRefusal(of address: MailAddress) { refused[Self.key(address)] = nil }

    /// The questions whose answers prove that the recorded refusal of `address` concerns only that recipient.
    /// - Returns: nil if the history allows no such proof.
    func proof(against address: MailAddress, reply: String, sender: MailAddress, now: Instant = .now) -> [Question]? {
        if accepted[Self.key(address)] != nil { return nil }
        if let reversal = reversals[Self.wording(of: reply)], now - reversal < Self.reversalLifetime { return nil }
        let references = references(for: address, reply: reply, sender: sender, now: now)
        guard let first = references.first else { return nil }
        // The order is irregular, so that a rate limit does not produce the expected answers by its rhythm.
        return (references + [address, address, first, first, address, first]).map {
            Question(recipient: $0, mustBeAccepted: $0 != address)
        }
    }

    /// The accepted recipients that are comparable to `address`: those of its domain, or else one recipient of each of
    /// the most frequent domains. The result is empty if refusals are the rule and not the exception.
    private func references(for address: MailAddress, reply: String, sender: MailAddress, now: Instant)
        -> [MailAddress]
    {
        // A question cannot announce SMTPUTF8.
        let usable = accepted.values.filter { now - $0.time < Self.acceptanceLifetime && !$0.address.needsSMTPUTF8 }
        let byDomain = Dictionary(grouping: usable.sorted { $0.time < $1.time }, by: \.domain)
        let refusals = refused.values.map(\.entry).filter { now - $0.time < Self.refusalLifetime }
        let domain = address.domain.lowercased()
        if let neighbours = byDomain[domain] {
            guard neighbours.count >= refusals.count(where: { $0.domain == domain }) else { return [] }
            return (neighbours.suffix(1) + neighbours.dropLast().prefix(1)).map(\.address)
        }
        // A policy may apply to any domain: a server that denies relaying still accepts its own domains.
        if RefusalCause.isPolicy(reply) { return [] }
        let foreign = byDomain.filter { !Self.areRelated($0.key, sender.domain.lowercased()) }.values
        let unexplained = refusals.count { byDomain[$0.domain] == nil }
        guard foreign.count >= unexplained, foreign.joined().count > 1 else { return [] }
        return foreign.sorted { ($1.count, $0[0].time) < ($0.count, $1[0].time) }
            .prefix(Self.maxReferenceDomains).compactMap(\.last?.address)
    }

    /// Whether two domains are equal, or one is a subdomain of the other.
    private static func areRelated(_ first: String, _ second: String) -> Bool {
        ("." + first).hasSuffix("." + second) || ("." + second).hasSuffix("." + first)
    }

    private static func key(_ address: MailAddress) -> String { address.description.lowercased() }

    /// A reply without the parts that vary between mails, such as addresses, times and ids.
    private static func wording(of reply: String) -> String {
        RefusalCause.words(reply).split(separator: " ").filter { !$0.contains(where: \.isNumber) }
            .joined(separator: " ")
    }

    private static func newerHalf<Value>(of entries: [String: Value], by time: (Value) -> Instant) -> [String: Value] {
        let newer = entries.sorted { time($0.value) < time($1.value) }.suffix(capacity / 2)
        return Dictionary(uniqueKeysWithValues: newer.map { ($0.key, $0.value) })
    }
}
