/// The fare and taxes of a destination, in minor units.
package struct Fare: Sendable, Hashable {
    package var base: Int
    package var tax: Int
    package var petTax: Int

    package init(base: Int, tax: Int, petTax: Int) {
        self.base = base
        self.tax = tax
        self.petTax = petTax
    }

    /// Computes the price of a booking (contract, "The price").
    package func amounts(hasPet: Bool, hasPromotion: Bool) -> Amounts {
        // 10 %, rounded half up.
        let discount = hasPromotion ? base / 10 + (base % 10 >= 5 ? 1 : 0) : 0
        let petTax = hasPet ? petTax : 0
        return Amounts(base: base, discount: discount, tax: tax, petTax: petTax, total: base - discount + tax + petTax)
    }
}

/// The amounts of a booking, in minor units.
package struct Amounts: Sendable, Hashable {
    package var base: Int
    package var discount: Int
    package var tax: Int
    package var petTax: Int
    package var total: Int

    package init(base: Int, discount: Int, tax: Int, petTax: Int, total: Int) {
        self.base = base
        self.discount = discount
        self.tax = tax
        self.petTax = petTax
        self.total = total
    }
}

/// A flight as last scheduled.
package struct ScheduledFlight: Sendable, Hashable {
    package var destination: String
    /// Milliseconds since 1970.
    package var departs: Int
    package var seats: Int
    /// The last revision, if any had one.
    package var revision: Int?
    /// Replaces the base fare of the destination.
    package var baseFare: Int?

    package init(destination: String, departs: Int, seats: Int, revision: Int? = nil, baseFare: Int? = nil) {
        self.destination = destination
        self.departs = departs
        self.seats = seats
        self.revision = revision
        self.baseFare = baseFare
    }

    /// The flight's fare, given that of its destination.
    func fare(_ usual: Fare) -> Fare { Fare(base: baseFare ?? usual.base, tax: usual.tax, petTax: usual.petTax) }
}

/// A destination as last set.
package struct KnownDestination: Sendable, Hashable {
    package var fare: Fare
    /// The last revision, if any had one.
    package var revision: Int?
}
