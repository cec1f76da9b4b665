/// A group whose trip no longer works after `flight.cancel`: a member loses a seat, or the new flight conflicts with
/// another flight of the group.
public struct BrokenTrip: Codable, Sendable, Equatable {
    /// The group.
    public let groupID: String
    /// The other flights of the group, by departure. Their bookings are not changed.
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
