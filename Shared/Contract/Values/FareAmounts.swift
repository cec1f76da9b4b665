/// The amounts from which a seat is priced, in minor units.
package struct FareAmounts: Sendable, Equatable {
    package let baseFare: Int
    package let tax: Int
    /// Applies only to a passenger with a pet.
    package let petTax: Int
    /// What the promotion deducts. Applies only to a passenger with the promotion.
    package let discount: Int

    /// - Parameter discount: nil for the standard promotion.
    package init(baseFare: Int, tax: Int, petTax: Int, discount: Int? = nil) {
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.discount = discount ?? Percentage.standardPromotion.of(baseFare)
    }

    /// The discount if it differs from that of the standard promotion. Only such a discount is stored with a pending
    /// booking, and passed to pricing.
    package var specialDiscount: Int? { discount == Percentage.standardPromotion.of(baseFare) ? nil : discount }

    package func price(hasPet: Bool = false, hasPromotion: Bool = false) -> Price {
        Price(baseFare: baseFare, discount: hasPromotion ? discount : 0, tax: tax, petTax: hasPet ? petTax : 0)
    }
}
