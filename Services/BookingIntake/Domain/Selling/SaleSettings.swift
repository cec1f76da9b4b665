import CarameloContract

/// The airline's rules for requests and holds.
struct SaleSettings: Sendable {
    /// Whether a request without `flight_id` is invalid.
    var requiresFlight = false
    var maxHoldSeconds = 1_800
    /// The most seats that one publisher may hold at a time.
    var maxHeldSeats = 2_000

    /// A request with the problem of a missing flight, if these settings or the request's hold need a flight.
    func validated(_ request: ReceivedRequest) -> ReceivedRequest {
        var request = request
        if requiresFlight || request.contents.holdID != nil { request.requireFlight() }
        return request
    }
}
