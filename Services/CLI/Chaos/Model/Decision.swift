/// The result of a new request, if fares and flights are in a given state.
enum Decision: Hashable {
    case rejected(String)
    /// Confirmed at these amounts, or rejected as `flight_full` if it wants a seat.
    case booked(Amounts, wantsSeat: Bool)
    /// Rejected as `price_changed` with this total, or as `flight_full` if it wants a seat.
    case priceChanged(Int, wantsSeat: Bool)

    /// Applies the contract's checks in their order. The first that fails is the reason.
    static func of(
        _ contents: Contents, at time: Int, fare: Fare?, flight: ScheduledFlight?, keeping paid: Amounts? = nil
    ) -> Decision {
        if !contents.isValid { return .rejected("invalid_request") }
        if let expires = contents.expires, expires <= time { return .rejected("expired") }
        guard let fare else { return .rejected("unknown_destination") }
        if contents.flight == nil { return priced(contents, at: fare.keeping(paid)) }
        guard let flight else { return .rejected("unknown_flight") }
        if flight.destination != contents.destination { return .rejected("wrong_destination") }
        if flight.departs <= time { return .rejected("flight_departed") }
        return priced(contents, at: flight.fare(fare).keeping(paid))
    }

    private static func priced(_ contents: Contents, at fare: Fare) -> Decision {
        let amounts = fare.amounts(hasPet: contents.hasPet == true, hasPromotion: contents.hasPromotion == true)
        let wantsSeat = contents.flight != nil
        if let expected = contents.expectedTotal, expected != amounts.total {
            return .priceChanged(amounts.total, wantsSeat: wantsSeat)
        }
        return .booked(amounts, wantsSeat: wantsSeat)
    }

    /// Checks an outcome against this decision. It may or may not be the customer's first booking.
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
    /// Checks that an outcome repeats the valid fields and leaves the invalid ones out.
    func isEchoed(by outcome: Outcome) -> Bool {
        let echo = outcome.echo
        let expected = Set(["passenger_name", "passenger_age", "email", "destination", "has_pet", "has_promotion"])
            .subtracting(invalid.keys)
        guard Set(echo.keys) == expected, outcome.problems == Set(invalid.keys) else { return false }
        // By bytes, because Swift ignores the normal form, which only destinations may change.
        let hasName = echo["passenger_name"]?.text.map { Array($0.utf8) } == name.map { Array($0.utf8) }
        return hasName && echo["passenger_age"] == age.map(Value.integer) && echo["email"]?.text?.lowercased() == email
            && echo["destination"] == destination.map(Value.text) && echo["has_pet"] == hasPet.map(Value.flag)
            && echo["has_promotion"] == hasPromotion.map(Value.flag)
    }
}
