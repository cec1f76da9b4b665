import CarameloContract

extension SeatHold: Answerable {
    /// The held seats with their fares, and the time at which the hold expires.
    public typealias Reply = HoldAnswer
    /// The routing key, `seats.hold`.
    public static var routingKey: String { RoutingKey.seatsHold }
}

extension SeatRelease: Answerable {
    /// A release gets a successful reply even if the hold is unknown or has expired.
    public typealias Reply = CommandReply
    /// The routing key, `seats.release`.
    public static var routingKey: String { RoutingKey.seatsRelease }
}
