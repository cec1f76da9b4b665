/// Decides when mails to throttled recipients may be tried again.
///
/// A refusal after RCPT may come from a limit for the address, the domain or the whole account, and the reply does not
/// show which. Mails to other recipients are therefore not delayed. All throttled recipients share one pace, which
/// adapts to the account's limit if there is such a limit. An address that the server keeps refusing also gets its own
/// pause, so that it does not use up the shared rate.
struct ThrottledRecipients {
    typealias Instant = ContinuousClock.Instant

    /// The refusals of an address since its last accepted mail.
    private struct Refusals {
        let first: Instant
        var last: Instant
        var count = 0

        /// The pause lasts a quarter of the time that the refusals span, but at most one second per refusal, and at
        /// most `maxPause`.
        var pauseEnd: Instant { last + min((last - first) / 4, .seconds(count), maxPause) }
    }

    private var pace = SMTPPace()
    private var lastPriority = MailPriority.normal
    /// The refusals of each address, keyed by the address's hash.
    private var refusals: [Int: Refusals] = [:]
    /// The most recent domains in which a recipient was refused for the first time, oldest first.
    private var domains: [String] = []

    private static let maxPause = Duration.seconds(60)
    private static let refusalLifetime = Duration.seconds(300)
    private static let capacity = 10_000
    /// Refusals in up to this many domains are attributed to per-domain limits instead of an account-wide limit.
    private static let maxLimitedDomains = 3

    /// Whether the latest mail to this address was throttled.
    func contains(_ address: MailAddress, now: Instant = .now) -> Bool {
        refusals[Self.key(address)].map { now - $0.last < Self.refusalLifetime } ?? false
    }

    /// How long a mail to a throttled recipient has to wait.
    func pause(for address: MailAddress, _ priority: MailPriority, now: Instant = .now) -> Duration {
        // Scale the pause so that mails of a higher priority go first. Priorities are ignored while the server refuses
        // everything, so that mails that always fail cannot starve the others.
        var intervals = 1.0
        if !pace.isBlocked, priority != lastPriority { intervals = priority > lastPriority ? 0.5 : 3 }
        let ends = [pace.pauseEnd(intervals: intervals, now: now), refusals[Self.key(address)]?.pauseEnd]
        return ends.compactMap(\.self).reduce(now, max) - now
    }

    mutating func recordStart(_ priority: MailPriority, now: Instant = .now) {
        pace.recordStart(now: now)
        lastPriority = priority
    }

    mutating func recordAccepted(_ address: MailAddress) {
        pace.recordAccepted()
        refusals[Self.key(address)] = nil
    }

    /// - Parameter wasPaced: whether the attempt was subject to the pace. Other refusals do not lower the rate.
    mutating func recordRefusal(of address: MailAddress, wasPaced: Bool, now: Instant = .now) {
        if wasPaced { pace.recordRefusal(now: now) }
        if refusals.count >= Self.capacity { refusals.removeAll() }
        let key = Self.key(address)
        if !contains(address, now: now) { refusals[key] = Refusals(first: now, last: now) }
        refusals[key]?.last = now
        refusals[key]?.count += 1
    }

    /// Records the domain of a recipient that is refused for the first time.
    /// - Returns: whether the refusals have spread to yet another domain, which suggests a limit for the account.
    mutating func recordDomain(_ domain: String) -> Bool {
        let domain = domain.lowercased()
        if domains.contains(domain) { return false }
        defer { domains = (domains + [domain]).suffix(Self.maxLimitedDomains) }
        return domains.count == Self.maxLimitedDomains
    }

    private static func key(_ address: MailAddress) -> Int { address.description.lowercased().hashValue }
}
