import CarameloContract

extension TripQuery: Answerable {
    /// One page of the trip's bookings. The client's method `trip` fetches all pages.
    public typealias Reply = TripBookings
    /// The routing key, `query.trip`.
    public static var routingKey: String { RoutingKey.queryTrip }
}

extension TripChange: Answerable {
    /// A successful reply has `brokenTrips` if the change has put a passenger's flights out of order.
    public typealias Reply = CommandReply
    /// The routing key, `trip.change`.
    public static var routingKey: String { RoutingKey.tripChange }
}

extension TripCancel: Answerable {
    /// A successful reply means that all the named bookings are cancelled.
    public typealias Reply = CommandReply
    /// The routing key, `trip.cancel`.
    public static var routingKey: String { RoutingKey.tripCancel }
}

extension SalesQuery: Answerable {
    /// One page of sales and refunds, oldest first.
    public typealias Reply = SalesList
    /// The routing key, `query.sales`.
    public static var routingKey: String { RoutingKey.querySales }
}

extension LoadsQuery: Answerable {
    package typealias Reply = LoadList
    package static var routingKey: String { RoutingKey.queryLoads }
}
