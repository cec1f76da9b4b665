import CarameloContract

extension TripQuery: Answerable {
    /// A page of the trip's bookings.
    public typealias Reply = TripBookings
    /// `query.trip`
    public static var routingKey: String { RoutingKey.queryTrip }
}

extension TripChange: Answerable {
    /// Whether the change took effect, and whether the trip is now out of order.
    public typealias Reply = CommandReply
    /// `trip.change`
    public static var routingKey: String { RoutingKey.tripChange }
}

extension TripCancel: Answerable {
    /// Whether the bookings are cancelled.
    public typealias Reply = CommandReply
    /// `trip.cancel`
    public static var routingKey: String { RoutingKey.tripCancel }
}

extension SalesQuery: Answerable {
    /// A page of the ledger.
    public typealias Reply = SalesList
    /// `query.sales`
    public static var routingKey: String { RoutingKey.querySales }
}
