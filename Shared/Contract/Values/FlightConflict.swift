/// Two flights that a passenger can no longer take in the order in which they were sold: ``later`` departs before
/// ``earlier`` arrives.
public struct FlightConflict: Codable, Sendable, Hashable {
    /// The id of the flight that was sold as the earlier one.
    public let earlier: String
    /// The id of the flight that was sold as the later one.
    public let later: String

    /// The most conflicts that a reply lists for a trip or a passenger.
    private static let maxListed = 20

    package init(earlier: String, later: String) {
        self.earlier = earlier
        self.later = later
    }

    /// The conflicts as a reply lists them: sorted, and each once. Nil if there are none.
    package static func listed(_ conflicts: some Sequence<FlightConflict>) -> [FlightConflict]? {
        let sorted = Set(conflicts).sorted { ($0.earlier, $0.later) < ($1.earlier, $1.later) }
        return sorted.isEmpty ? nil : Array(sorted.prefix(maxListed))
    }
}
