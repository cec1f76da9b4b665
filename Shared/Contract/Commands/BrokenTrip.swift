/// A group whose itinerary no longer works: a passenger has lost a seat, or a new flight or new times conflict with
/// another flight of the group.
public struct BrokenTrip: Codable, Sendable, Equatable {
    /// The id of the affected group.
    public let groupID: String
    /// The ids of the group's other flights, sorted by departure time. The bookings on these flights are not changed.
    public let flights: [String]

    package init(groupID: String, flights: [String]) {
        self.groupID = groupID
        self.flights = flights
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case flights
    }
}
