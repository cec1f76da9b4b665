import CarameloContract

extension PriceStep {
    /// A destination's amounts, which apply without an offer.
    init(_ destination: FareAmounts) {
        self.init(baseFare: destination.baseFare, tax: destination.tax, petTax: destination.petTax)
    }

    /// The step with a flight's own amounts, where it has them.
    func replacing(withOwn own: (FlightAmount) -> Int?) -> PriceStep {
        var step = self
        for amount in FlightAmount.all {
            if let value = own(amount) { step[keyPath: amount.inStep] = value }
        }
        return step
    }

    /// The amounts of a sale without a flight; nil if the destination has no price yet.
    /// - Parameter offer: the present steps of the destination's offer, if it has one.
    static func withoutFlight(offer: [PriceStep]?, destination: FareAmounts) -> PriceStep? {
        offer == nil ? PriceStep(destination) : offer?.first
    }

    var offersPromotion: Bool { promotion.hundredths > 0 }
}

extension Destination {
    var fare: FareAmounts { FareAmounts(baseFare: baseFare, tax: tax, petTax: petTax) }
}

extension Booking {
    func price(at fare: FareAmounts) -> Price {
        fare.price(hasPet: hasPet ?? false, hasPromotion: hasPromotion ?? false)
    }

    /// The amounts of a replacement with `keep_fare`. The pet tax is the current one, except for a pet whose seat the
    /// airline has cancelled. The booking's promotion keeps its amount, and a new promotion has the current percentage.
    func keptFare(insteadOf step: PriceStep) -> FareAmounts? {
        fare.map { kept in
            FareAmounts(
                baseFare: kept.baseFare, tax: kept.tax,
                petTax: hasLostSeat && hasPet == true ? kept.petTax : step.petTax,
                discount: hasPromotion == true ? kept.discount : step.promotion.of(kept.baseFare))
        }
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
