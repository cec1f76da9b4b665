/// The amounts from which a seat is priced, in minor units.
package struct FareAmounts: Sendable, Equatable {
    package let baseFare: Int
    package let tax: Int
    /// Applies only to a passenger with a pet.
    package let petTax: Int

    package init(baseFare: Int, tax: Int, petTax: Int) {
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
    }

    package func price(hasPet: Bool = false, hasPromotion: Bool = false) -> Price {
        Price.of(baseFare: baseFare, tax: tax, petTax: petTax, hasPet: hasPet, hasPromotion: hasPromotion)
    }
}
