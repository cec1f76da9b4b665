import CarameloContract

/// The settings that govern requests, holds, the tariff and loyalty points.
struct SaleSettings: Sendable {
    var currency = Currency.cop
    /// The amount that earns a loyalty point.
    var pointAmount = Loyalty.pointAmount(in: .cop)
    /// Whether a new database in pesos gets the sample destinations.
    var hasSampleDestinations = false
    /// Whether a request without `flight_id` is invalid. If nil, it is invalid if its destination has any flight.
    var requiresFlight: Bool?
    /// The installation's time zone, which a new tariff stores.
    var timeZone = "UTC"
    var maxHoldSeconds = 1_800
    /// The maximum number of seats that one publisher may hold at a time.
    var maxHeldSeats = 2_000

    func points(for price: BookingPriced) -> Int { Loyalty.points(forTotal: price.totalPrice, per: pointAmount) }

    static let missingFlight = Problem(field: "flight_id", problem: "is missing", code: .missing)

    /// The problems of a request, including an address that cannot receive mail, and a missing flight that these
    /// settings or its hold require.
    /// - Parameter formerEmail: the address of the booking that the request replaces, which is accepted as it is.
    /// - Returns: also whether the flight is missing if the destination has flights, which only the database knows.
    func problems(of request: ReceivedRequest, formerEmail: String? = nil)
        -> (always: [Problem], ifDestinationHasFlights: Bool)
    {
        var problems = request.problems
        if let email = request.contents.email, email != formerEmail, !AddressSyntax.isUsable(email) {
            problems.insert(.unusableAddress, at: 0)
        }
        guard request.contents.flightID == nil, !problems.contains(where: { $0.field == "flight_id" }) else {
            return (problems, false)
        }
        if requiresFlight == true || request.contents.holdID != nil { return (problems + [Self.missingFlight], false) }
        return (problems, requiresFlight == nil)
    }
}

extension Problem {
    /// The problem of a new address to which no mail can be sent.
    static let unusableAddress = Problem(
        field: "email", problem: "must be \(AddressSyntax.expectation)", code: .malformed)
}
