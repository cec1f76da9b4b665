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
        for (booking, request) in pairs where booking.hasLostSeat {
            try requireRoute(of: booking, in: request.contents)
        }
        guard exchange.keepsFare else { return pairs }
        if publisher != nil, replaced.contains(where: \.hasLostSeat) {
            let problem = "can be set only by the airline for a booking whose flight was cancelled"
            throw .refused(.invalid([Problem(field: "keep_fare", problem: problem, code: .notAllowed)]))
        }
        let problems = pairs.enumerated().flatMap { index, pair in
            pair.0.problemsWithKeptFare(in: pair.1.contents, isByAirline: publisher == nil).map { field, problem in
                Problem(field: "requests[\(index)].\(field)", problem: "\(problem) with keep_fare", code: .notAllowed)
            }
        }
        guard problems.isEmpty else { throw .refused(.invalid(problems)) }
        return pairs
    }

    /// Refuses a request with another route than the booking. Any other problem of its flight rejects the request.
    private func requireRoute(of booking: Booking, in request: BookingContents) throws(DecisionError) {
        if let destination = request.destination, destination != booking.destination {
            throw .refused(.failed(.wrongDestination, "\(booking.requestID) has another destination"))
        }
        let demand = SeatDemand(destination: booking.destination, origin: booking.schedule?.origin)
        guard let id = request.flightID, let code = demand.refusal(by: seats[id]) else { return }
        if code == .wrongDestination || code == .wrongOrigin { throw .refused(.failed(code, about: id)) }
    }
}

extension ReceivedRequest {
    /// Returns the request with its omitted values taken from the booking that it replaces.
    func continuing(_ former: Booking) -> ReceivedRequest {
        continuing(former.details, hasPet: former.hasPet, hasPromotion: former.hasPromotion)
    }
}

extension Booking {
    /// The fields of the request that conflict with `keep_fare`. A fare can be kept only for the seat that was sold,
    /// unless the airline has cancelled that seat.
    fileprivate func problemsWithKeptFare(in request: BookingContents, isByAirline: Bool)
        -> [(field: String, problem: String)]
    {
        var problems: [(field: String, problem: String)] = []
        if let other = request.destination, other != destination {
            problems.append(("destination", "must stay the same"))
        }
        if let other = request.flightID, !isOnFlight(other), !hasLostSeat {
            problems.append(("flight_id", "must stay the same"))
        }
        if request.holdID != nil { problems.append(("hold_id", "is not allowed")) }
        if !isByAirline, request.hasPromotion == true, hasPromotion != true {
            problems.append(("has_promotion", "can be added only by the airline"))
        }
        return problems
    }
}
