/// Two flights that a passenger can no longer take in the order in which they were sold: ``later`` departs before
/// ``earlier`` arrives.
public struct FlightConflict: Codable, Sendable, Hashable {
    /// The id of the flight that came first in the itinerary when it was sold.
    public let earlier: String
    /// The id of the flight that came second in the itinerary when it was sold.
    public let later: String

    /// The maximum number of conflicts that a reply lists for a trip or a passenger.
    private static let maxListed = 20

    package init(earlier: String, later: String) {
        self.earlier = earlier
        self.later = later
    }

    /// Returns the conflicts for a reply: sorted, without repetitions, and limited in number. Nil if there are none.
    package static func listed(_ conflicts: some Sequence<FlightConflict>) -> [FlightConflict]? {
        let sorted = Set(conflicts).sorted { ($0.earlier, $0.later) < ($1.earlier, $1.later) }
        return sorted.isEmpty ? nil : Array(sorted.prefix(maxListed))
    }
}
