/// The query `query.prices`, from `bookings` and stats: what stored or planned flights cost under the current tariff,
/// and why. The reply is a ``PriceList``, or `unknown_destination`. It comes from pricing if the tariff has rules.
package struct PricesQuery: Codable, Sendable, Equatable {
    /// Up to ``maxFlights`` flights, or a single flight with ``includesFuture``.
    package let flights: [PricedFlight]
    /// Whether the reply has all periods until the departure and the rules behind each step, instead of only the
    /// amounts of the present period.
    package let includesFuture: Bool

    package static let maxFlights = PricingTask.maxFlights

    /// Asks for the present steps of several flights.
    package init(flights: [PricedFlight]) {
        self.flights = flights
        includesFuture = false
    }

    /// Asks for all steps of a flight, with their rules.
    package init(explaining flight: PricedFlight) {
        flights = [flight]
        includesFuture = true
    }

    static func read(_ body: [UInt8]) throws -> PricesQuery {
        let object = try JSON.object(body, limit: PricingTask.maxBodySize)
        try Fields(object, named: ["flights", "includes_future"]).result(())
        let query = try JSON.decode(Self.self, from: body, limit: PricingTask.maxBodySize)
        let areNamesValid = query.flights.allSatisfy { flight in
            Text.fits(flight.destination, 1...100) && Text.fits(flight.origin ?? "", 0...100)
        }
        guard areNamesValid, query.flights.allSatisfy(\.isInRange),
            query.flights.count <= (query.includesFuture ? 1 : maxFlights)
        else { throw Unreadable(.unexpectedFields, "a value is out of range") }
        return query
    }

    private enum CodingKeys: String, CodingKey {
        case flights
        case includesFuture = "includes_future"
    }
}

/// The reply to `query.prices`.
package struct PriceList: Codable, Sendable, Equatable {
    /// The prices of the query's flights, in their order.
    package let flights: [FlightPrices]

    package init(flights: [FlightPrices]) { self.flights = flights }
}

/// The prices of one flight.
package struct FlightPrices: Codable, Sendable, Equatable {
    /// A time in which the steps stay the same. It ends when the next period begins.
    package struct Period: Codable, Sendable, Equatable {
        /// Nil for the present period.
        package let from: Timestamp?
        package let steps: [PriceStep]

        package init(from: Timestamp?, steps: [PriceStep]) {
            self.from = from
            self.steps = steps
        }
    }

    /// At least the present period.
    package let periods: [Period]
    /// The time at which the price changes again after the last period; nil if all periods are listed.
    package let until: Timestamp?
    /// Whether the first present step starts from the destination's fare, because neither the flight nor a rule has one.
    package let takesDestinationFare: Bool
    /// The same for the tax.
    package let takesDestinationTax: Bool

    package init(periods: [Period], until: Timestamp? = nil, takesDestinationFare: Bool, takesDestinationTax: Bool) {
        self.periods = periods
        self.until = until
        self.takesDestinationFare = takesDestinationFare
        self.takesDestinationTax = takesDestinationTax
    }

    /// The present step of a sale.
    /// - Parameter load: the taken and held seats, including those of the sale.
    package func step(atLoad load: Int, of seats: Int) -> PriceStep? {
        periods.first?.steps.step(atLoad: load, of: seats)
    }

    private enum CodingKeys: String, CodingKey {
        case periods, until
        case takesDestinationFare = "takes_destination_fare"
        case takesDestinationTax = "takes_destination_tax"
    }
}
