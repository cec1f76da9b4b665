import CarameloContract

extension SeatHold: Answerable {
    /// The held seats with their fares, and the expiry of the hold.
    public typealias Reply = HoldAnswer
    /// `seats.hold`
    public static var routingKey: String { RoutingKey.seatsHold }
}

extension SeatRelease: Answerable {
    /// A release succeeds even if the hold is unknown or has expired.
    public typealias Reply = CommandReply
    /// `seats.release`
    public static var routingKey: String { RoutingKey.seatsRelease }
}
