/// The command `trip.cancel`, which cancels several bookings of a trip: either all of them or none. It is refused with
/// `flight_departed` if the flight of any of these bookings has departed.
public struct TripCancel: TableMessage {
    /// The request ids of 1 to 50 different bookings of one trip.
    public var requestIDs: [String] = []
    /// If false, an unknown booking is `not_found` at once. By default, the command waits for the booking's request.
    public var waitForRequest: Bool?

    /// Creates an empty command. Set ``requestIDs`` before you send it.
    public init() {}

    /// Creates a command that cancels the bookings with these request ids.
    public init(requestIDs: [String]) { self.requestIDs = requestIDs }

    package static let fields = [
        MessageField("request_ids", required: \Self.requestIDs, Rules.requestIDs),
        MessageField("wait_for_request", \Self.waitForRequest, Rules.waitForRequest),
    ]
}
