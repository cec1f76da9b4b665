import CarameloContract

extension Reservations {
    /// Checks that all bookings of an exchange can be replaced. ``Sale`` then decides on the seats and the prices.
    /// - Returns: each replaced booking with the request for its replacement.
    func exchange(_ exchange: TripExchange, by publisher: String?) throws(DecisionError) -> [(
        replaced: Booking, request: ReceivedRequest
    )] {
        let replaced = try find(exchange.requests.map { .booking($0.replaces) }, for: publisher)
        try replaced.requireOneTrip(namedIn: "requests")
        for booking in replaced { try requireAllowed([.exchange], on: booking, by: publisher) }
        let pairs = zip(replaced, exchange.requests).map { ($0, $1.request.continuing($0)) }
        guard exchange.keepsFare else { return pairs }
        let problems = pairs.enumerated().flatMap { index, pair in
            pair.0.problemsWithKeptFare(in: pair.1.contents).map { field, problem in
                Problem(field: "requests[\(index)].\(field)", problem: "\(problem) with keep_fare", code: .notAllowed)
            }
        }
        guard problems.isEmpty else { throw .refused(.invalid(problems)) }
        return pairs
    }
}

extension ReceivedRequest {
    /// Returns the request with its omitted values taken from the booking that it replaces.
    func continuing(_ former: Booking) -> ReceivedRequest {
        continuing(former.details, hasPet: former.hasPet, hasPromotion: former.hasPromotion)
    }
}

extension Booking {
    /// The fields of the request that conflict with `keep_fare`. A fare can be kept only for the seat that was sold.
    fileprivate func problemsWithKeptFare(in request: BookingContents) -> [(field: String, problem: String)] {
        var problems: [(field: String, problem: String)] = []
        if let other = request.destination, other != destination {
            problems.append(("destination", "must stay the same"))
        }
        if let other = request.flightID, !isOnFlight(other) { problems.append(("flight_id", "must stay the same")) }
        if request.holdID != nil { problems.append(("hold_id", "is not allowed")) }
        return problems
    }
}
