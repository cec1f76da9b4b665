import CarameloContract

/// A flight's price steps, as `bookings flight show` and the flight's page list them.
package struct PriceExplanation: Sendable {
    /// The price of a range of seats from a certain time on.
    package struct Step: Sendable {
        /// Nil for the present period.
        package let from: Timestamp?
        /// The seats that have this price, counted in the order in which they are taken or held.
        package let seats: ClosedRange<Int>
        package let price: PriceStep
        /// Whether ``seats`` contains the next seat, or the last seat of a full flight.
        package let hasNextSeat: Bool
        /// The rules that this step has in addition to the previous step, and the rules that it no longer has. The
        /// first step of a period is compared with the first step of the previous period.
        package let addedRules: [String]
        package let removedRules: [String]

        package var isPresent: Bool { from == nil && hasNextSeat }
        package var beginsPeriod: Bool { seats.lowerBound == 1 }

        /// `26–50`, or `26` for a single seat.
        package var seatRange: String {
            seats.count == 1 ? "\(seats.lowerBound)" : "\(seats.lowerBound)–\(seats.upperBound)"
        }

        /// `+ Last week, − Spring sale`
        package var ruleChanges: String {
            (addedRules.map { "+ \($0)" } + removedRules.map { "− \($0)" }).joined(separator: ", ")
        }
    }

    /// The steps until the end of the sale, ordered by time and load. Steps that no seat reaches are omitted.
    package let steps: [Step]
    package let present: Step
    /// The time from which the steps are not listed, because the reply had no room for them.
    package let unlistedFrom: Timestamp?
    /// Whether the flight is on sale at another price than that of the present step, or is not on sale yet.
    package let isOutdated: Bool

    /// Returns nil if the reply has no present step.
    package init?(_ flight: Flight, _ prices: FlightPrices) {
        let saleEnd = min(flight.saleEndsAt ?? flight.departsAt, flight.departsAt)
        let capacity = max(1, flight.seats)
        let nextSeat = min(capacity, flight.seatsTaken + (flight.seatsHeld ?? 0) + 1)
        var steps: [Step] = []
        for period in prices.periods where period.from.map({ $0 < saleEnd }) ?? true {
            let firstSeats = period.steps.map { ($0.loadAbove ?? 0) * capacity / 100 + 1 } + [capacity + 1]
            for (index, price) in period.steps.enumerated() where firstSeats[index] < firstSeats[index + 1] {
                let seats = firstSeats[index]...firstSeats[index + 1] - 1
                let previous = seats.lowerBound == 1 ? steps.last(where: \.beginsPeriod) : steps.last
                let (rules, previousRules) = (price.rules ?? [], previous?.price.rules ?? [])
                steps.append(
                    Step(
                        from: period.from, seats: seats, price: price, hasNextSeat: seats.contains(nextSeat),
                        addedRules: rules.filter { !previousRules.contains($0) },
                        removedRules: previousRules.filter { !rules.contains($0) }))
            }
        }
        guard let present = steps.first(where: \.isPresent) else { return nil }
        self.steps = steps
        self.present = present
        unlistedFrom = prices.until.flatMap { $0 < saleEnd ? $0 : nil }
        isOutdated = flight.totalPrice != present.price.total
    }

    /// Whether the tariff affects the flight at any time or load.
    package var hasRules: Bool { unlistedFrom != nil || steps.contains { !$0.addedRules.isEmpty } }

    /// Whether the steps differ in a value.
    package func varies(in value: (PriceStep) -> some Equatable) -> Bool {
        steps.contains { value($0.price) != value(present.price) }
    }
}

extension Flight {
    /// Whether the flight can still be sold, so that its prices are of interest.
    package var hasOpenSale: Bool { status == .scheduled && !hasSaleEnded }
}
