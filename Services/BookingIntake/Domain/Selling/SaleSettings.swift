import CarameloContract

/// The airline's rules for requests, holds and points.
struct SaleSettings: Sendable {
    var currency = Currency.cop
    /// The amount that earns a loyalty point.
    var pointAmount = Loyalty.pointAmount(in: .cop)
    /// Whether a new database in pesos gets the sample destinations.
    var hasSampleDestinations = true
    /// Whether a request without `flight_id` is invalid.
    var requiresFlight = false
    var maxHoldSeconds = 1_800
    /// The most seats that one publisher may hold at a time.
    var maxHeldSeats = 2_000

    func points(for price: BookingPriced) -> Int { Loyalty.points(forTotal: price.totalPrice, per: pointAmount) }

    /// A request with the problem of a missing flight, if these settings or the request's hold need a flight.
    func validated(_ request: ReceivedRequest) -> ReceivedRequest {
        var request = request
        if requiresFlight || request.contents.holdID != nil { request.requireFlight() }
        return request
    }
}
