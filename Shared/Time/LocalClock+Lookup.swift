import CarameloLocking

extension LocalClock {
    /// The zones that have been loaded. Only valid names are cached, so the time zone database limits the size.
    private static let cache = Locked<[String: LocalClock]>([:])

    /// Returns the zone with an IANA name; nil for any other name, or if the system does not have the zone.
    package static func named(_ name: String) -> LocalClock? {
        if let clock = cache.withLock({ $0[name] }) { return clock }
        // Files such as `localtime` and `posix/UTC` exist only on some systems. They are excluded because each part of
        // an IANA name begins with a capital letter.
        let parts = name.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.allSatisfy({ $0.first?.isUppercase == true }), let clock = try? LocalClock(timeZone: name) else {
            return nil
        }
        cache.withLock { $0[name] = clock }
        return clock
    }

    /// Returns the zone of an origin or a destination. If `zone` is nil or unknown, returns this clock, which should be
    /// the installation's clock.
    /// - Parameter zone: an IANA name, such as a flight's `origin_time_zone`.
    package func forAirport(in zone: String?) -> LocalClock { zone.flatMap(Self.named) ?? self }

    /// Like ``forAirport(in:)``, but for showing a flight's time: UTC if neither zone has been chosen.
    package func shownAtAirport(in zone: String?) -> LocalClock { (isChosen ? self : .utc).forAirport(in: zone) }
}
