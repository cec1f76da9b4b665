import CarameloContract

/// The settings that govern requests, holds and loyalty points.
struct SaleSettings: Sendable {
    var currency = Currency.cop
    /// The amount that earns a loyalty point.
    var pointAmount = Loyalty.pointAmount(in: .cop)
    /// Whether a new database in pesos gets the sample destinations.
    var hasSampleDestinations = false
    /// Whether a request without `flight_id` is invalid. If nil, it is invalid if its destination has any flight.
    var requiresFlight: Bool?
    var maxHoldSeconds = 1_800
    /// The maximum number of seats that one publisher may hold at a time.
    var maxHeldSeats = 2_000

    func points(for price: BookingPriced) -> Int { Loyalty.points(forTotal: price.totalPrice, per: pointAmount) }

    static let missingFlight = Problem(field: "flight_id", problem: "is missing", code: .missing)

    /// The problems of a request, including a missing flight that these settings or its hold require.
    /// - Returns: also whether the flight is missing if the destination has flights, which only the database knows.
    func problems(of request: ReceivedRequest) -> (always: [Problem], ifDestinationHasFlights: Bool) {
        let problems = request.problems
        guard request.contents.flightID == nil, !problems.contains(where: { $0.field == "flight_id" }) else {
            return (problems, false)
        }
        if requiresFlight == true || request.contents.holdID != nil { return (problems + [Self.missingFlight], false) }
        return (problems, requiresFlight == nil)
    }
}
