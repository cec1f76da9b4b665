import CarameloContract

/// The settings that govern requests, holds and loyalty points.
struct SaleSettings: Sendable {
    var currency = Currency.cop
    /// The amount that earns a loyalty point.
    var pointAmount = Loyalty.pointAmount(in: .cop)
    /// Whether a new database in pesos gets the sample destinations.
    var hasSampleDestinations = true
    /// Whether a request without `flight_id` is invalid.
    var requiresFlight = false
    var maxHoldSeconds = 1_800
    /// The maximum number of seats that one publisher may hold at a time.
    var maxHeldSeats = 2_000

    func points(for price: BookingPriced) -> Int { Loyalty.points(forTotal: price.totalPrice, per: pointAmount) }

    /// Returns the request, marked as invalid if it lacks a flight that these settings or its hold require.
    func validated(_ request: ReceivedRequest) -> ReceivedRequest {
        var request = request
        if requiresFlight || request.contents.holdID != nil { request.requireFlight() }
        return request
    }
}
