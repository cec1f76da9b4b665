import CarameloContract

extension FareAmounts {
    /// The amounts at which a seat is offered and sold. A held fare takes precedence. Otherwise the flight's own
    /// amounts, where set, override the destination's amounts.
    static func chosen(destination: FareAmounts, flight: Flight?, held: FareAmounts?) -> FareAmounts {
        held
            ?? FareAmounts(
                baseFare: flight?.baseFare ?? destination.baseFare, tax: flight?.tax ?? destination.tax,
                petTax: flight?.petTax ?? destination.petTax)
    }
}

extension Booking {
    func price(at fare: FareAmounts) -> Price {
        fare.price(hasPet: hasPet ?? false, hasPromotion: hasPromotion ?? false)
    }

    /// The amounts of a replacement with `keep_fare`. The pet tax is the current one, except for a pet whose seat the
    /// airline has cancelled.
    func keptFare(insteadOf offer: FareAmounts) -> FareAmounts? {
        if hasLostSeat, hasPet == true { return fare }
        return fare.map { FareAmounts(baseFare: $0.baseFare, tax: $0.tax, petTax: offer.petTax) }
    }

    /// Whether the customer has agreed to a price: exactly the request's `expected_total`, and otherwise at most the
    /// price of the hold that the request names.
    func hasAgreed(to price: Price, heldFare: FareAmounts?) -> Bool {
        if let promisedTotal { return price.total == promisedTotal }
        return heldFare.map { price.total <= self.price(at: $0).total } ?? true
    }

    /// The price at which the booking must be confirmed, whatever pricing calculates; nil without a promised total.
    var promisedPrice: Price? {
        guard let promisedTotal, let fare else { return nil }
        let discount = fare.baseFare + fare.tax + fare.petTax - promisedTotal
        return Price(baseFare: fare.baseFare, discount: discount, tax: fare.tax, petTax: fare.petTax)
    }
}
