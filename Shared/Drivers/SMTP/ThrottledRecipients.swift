/// Decides when mails to throttled recipients may be tried again.
///
/// Once the server knows the recipient, its refusal may be due to a limit for the address, the domain or the whole
/// account, and the wording does not tell which. So other recipients are still tried at once. Throttled recipients
/// share a pace, which follows the account's limit if there is one. An address that the server keeps refusing is also
/// paused, so that it does not use up that pace.
struct ThrottledRecipients {
    typealias Instant = ContinuousClock.Instant

    /// The refusals of an address since its last accepted mail.
    private struct Refusals {
        let first: Instant
        var last: Instant
        var count = 0

        var pauseEnd: Instant { last + min((last - first) / 4, .seconds(count), maxPause) }
    }

    private var pace = SMTPPace()
    private var lastPriority = MailPriority.normal
    /// By the hash of the address.
    private var refusals: [Int: Refusals] = [:]
    /// The domains of the latest first refusals, oldest first.
    private var domains: [String] = []

    private static let maxPause = Duration.seconds(60)
    private static let refusalLifetime = Duration.seconds(300)
    private static let capacity = 10_000
    /// So many domains may have their own limits at the same time.
    private static let maxLimitedDomains = 3

    /// Whether the latest mail to this address was throttled.
    func contains(_ address: MailAddress, now: Instant = .now) -> Bool {
        refusals[Self.key(address)].map { now - $0.last < Self.refusalLifetime } ?? false
    }

    /// How long a mail to a throttled recipient has to wait.
    func pause(for address: MailAddress, _ priority: MailPriority, now: Instant = .now) -> Duration {
        // A shorter pause lets the more urgent mail go first. Mails that only fail must not exclude the others.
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

    /// - Parameter wasPaced: whether the attempt had to keep the pace. Other attempts say nothing about the rate.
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
