/// The expected result of a new request, for one state of the fares and flights.
enum Decision: Hashable {
    case rejected(String)
    /// The request is confirmed at these amounts. If it wants a seat, it may be rejected as `flight_full` instead.
    case booked(Amounts, wantsSeat: Bool)
    /// The request is rejected as `price_changed` with this total. If it wants a seat, the reason may be `flight_full`
    /// instead.
    case priceChanged(Int, wantsSeat: Bool)

    /// Applies the contract's checks in their specified order. The first check that fails gives the reason for the
    /// rejection.
    static func of(
        _ contents: Contents, at time: Int, fare: Fare?, flight: ScheduledFlight?, keeping paid: Amounts? = nil
    ) -> Decision {
        if !contents.isValid { return .rejected("invalid_request") }
        if let expires = contents.expires, expires <= time { return .rejected("expired") }
        guard let fare else { return .rejected("unknown_destination") }
        if contents.hasUsedHold { return .rejected("hold_used") }
        if contents.flight == nil { return priced(contents, at: fare.keeping(paid)) }
        guard let flight else { return .rejected("unknown_flight") }
        if flight.destination != contents.destination { return .rejected("wrong_destination") }
        if flight.departs <= time { return .rejected("flight_departed") }
        return priced(contents, at: flight.fare(fare).keeping(paid))
    }

    private static func priced(_ contents: Contents, at fare: Fare) -> Decision {
        let amounts = fare.amounts(hasPet: contents.hasPet == true, hasPromotion: contents.hasPromotion == true)
        let wantsSeat = contents.flight != nil
        let isAgreed =
            contents.expectedTotal.map { $0 == amounts.total } ?? (amounts.total <= contents.heldTotal ?? .max)
        return isAgreed ? .booked(amounts, wantsSeat: wantsSeat) : .priceChanged(amounts.total, wantsSeat: wantsSeat)
    }

    /// Whether an outcome is consistent with this decision. A confirmation may or may not be the customer's first
    /// booking.
    func allows(_ outcome: Outcome, _ rules: Rules) -> Bool {
        switch (self, outcome.status) {
        case (.rejected(let reason), .rejected):
            outcome.reason == reason && outcome.amounts == nil && outcome.points == nil && outcome.isFirst == nil
        case (.priceChanged(let total, _), .rejected) where outcome.reason == "price_changed":
            outcome.currentTotal == total && outcome.amounts == nil && outcome.points == nil
        case (.booked(_, let wantsSeat), .rejected), (.priceChanged(_, let wantsSeat), .rejected):
            wantsSeat && outcome.reason == "flight_full" && outcome.amounts == nil && outcome.points == nil
        case (.booked(let amounts, _), .confirmed):
            outcome.reason == nil && outcome.amounts == amounts && outcome.isFirst != nil
                && outcome.points == rules.points(for: amounts)
                    + (outcome.isFirst == true ? rules.firstBookingPoints : 0)
        case (_, .confirmed), (_, .cancelled): false
        }
    }
}

extension Contents {
    /// Whether an outcome repeats the valid fields of the request, and omits the invalid fields.
    func isEchoed(by outcome: Outcome) -> Bool {
        let echo = outcome.echo
        let expected = Set(["passenger_name", "passenger_age", "email", "destination", "has_pet", "has_promotion"])
            .subtracting(invalid.keys)
        guard Set(echo.keys) == expected, outcome.problems == problems else { return false }
        // Names are compared by bytes, because `==` ignores Unicode normalisation and the services may normalise only
        // destinations.
        let hasName = echo["passenger_name"]?.text.map { Array($0.utf8) } == name.map { Array($0.utf8) }
        return hasName && echo["passenger_age"] == age.map(Value.integer) && echo["email"]?.text?.lowercased() == email
            && echo["destination"] == destination.map(Value.text) && echo["has_pet"] == hasPet.map(Value.flag)
            && echo["has_promotion"] == hasPromotion.map(Value.flag)
    }
}
