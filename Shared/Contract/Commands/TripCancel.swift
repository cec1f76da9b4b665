/// The command `trip.cancel`: cancels several bookings of a trip, either all or none. A booking whose flight has
/// departed is refused.
public struct TripCancel: TableMessage {
    /// 1 to 50 bookings of one trip.
    public var requestIDs: [String] = []

    /// A cancellation without bookings.
    public init() {}

    /// A cancellation of these bookings.
    public init(requestIDs: [String]) { self.requestIDs = requestIDs }

    /// The fields of the message.
    public static let fields = [MessageField("request_ids", required: \Self.requestIDs, Rules.requestIDs)]
}
