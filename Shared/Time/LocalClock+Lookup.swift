import CarameloLocking

extension LocalClock {
    /// The zones that have been read. Only valid names are kept, so the database limits their number.
    private static let cache = Locked<[String: LocalClock]>([:])

    /// The zone with an IANA name; nil for any other name, or if the system does not have the zone.
    package static func named(_ name: String) -> LocalClock? {
        if let clock = cache.withLock({ $0[name] }) { return clock }
        // Files such as `localtime` and `posix/UTC` exist only on some systems. IANA names begin with a capital.
        let parts = name.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.allSatisfy({ $0.first?.isUppercase == true }), let clock = try? LocalClock(timeZone: name) else {
            return nil
        }
        cache.withLock { $0[name] = clock }
        return clock
    }

    /// The zone of a place. A place without a usable zone has this clock, the installation's.
    /// - Parameter zone: such as a flight's `origin_time_zone`.
    package func ofPlace(in zone: String?) -> LocalClock { zone.flatMap(Self.named) ?? self }
}
