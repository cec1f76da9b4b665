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

    /// Computes the price of a booking.
    package func amounts(hasPet: Bool, hasPromotion: Bool) -> Amounts {
        // 10 %, rounded half up.
        let discount = hasPromotion ? base / 10 + (base % 10 >= 5 ? 1 : 0) : 0
        return Amounts(base: base, discount: discount, tax: tax, petTax: hasPet ? petTax : 0)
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

    /// Computes the total.
    package init(base: Int, discount: Int, tax: Int, petTax: Int) {
        self.init(base: base, discount: discount, tax: tax, petTax: petTax, total: base - discount + tax + petTax)
    }
}

/// The current schedule of a flight.
package struct ScheduledFlight: Sendable, Hashable {
    package var destination: String
    /// The departure time, in milliseconds since 1970.
    package var departs: Int
    package var seats: Int
    /// The latest revision, or nil if no change had a revision.
    package var revision: Int?
    /// The flight's own base fare, which replaces the destination's base fare.
    package var baseFare: Int?
    /// The flight's own pet tax. Only the flights of trips have one.
    package var petTax: Int?

    package init(destination: String, departs: Int, seats: Int, revision: Int? = nil, baseFare: Int? = nil) {
        self.destination = destination
        self.departs = departs
        self.seats = seats
        self.revision = revision
        self.baseFare = baseFare
    }

    /// The flight's fare, given its destination's fare.
    func fare(_ usual: Fare) -> Fare {
        Fare(base: baseFare ?? usual.base, tax: usual.tax, petTax: petTax ?? usual.petTax)
    }
}

/// The current fare of a registered destination.
package struct KnownDestination: Sendable, Hashable {
    package var fare: Fare
    /// The latest revision, or nil if no change had a revision.
    package var revision: Int?
}
