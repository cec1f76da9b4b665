/// The values of a flight on which its price depends. Without a departure, it stands for the sales without a flight.
package struct PricedFlight: Codable, Sendable, Equatable {
    package var destination: String
    package var origin: String?
    package var departsAt: Timestamp?
    /// The flight's own amounts.
    package var baseFare: Int?
    package var tax: Int?
    package var petTax: Int?

    package init(destination: String) { self.destination = destination }

    /// The flight as it is stored, or as a `flight.schedule` would leave it.
    package init(_ terms: SaleTerms) {
        destination = terms.destination ?? ""
        origin = terms.origin
        departsAt = terms.departsAt
        for amount in FlightAmount.all { self[keyPath: amount.inPricedFlight] = terms[amount] }
    }

    var isInRange: Bool {
        FlightAmount.all.allSatisfy { Contract.amounts.contains(self[keyPath: $0.inPricedFlight] ?? 0) }
    }

    private enum CodingKeys: String, CodingKey {
        case destination, origin, tax
        case departsAt = "departs_at"
        case baseFare = "base_fare"
        case petTax = "pet_tax"
    }
}

/// Everything besides the tariff from which pricing computes a flight's prices.
package struct PriceBasis: Codable, Sendable, Equatable {
    /// Nil for the sales without a flight, and for a flight that is only planned.
    package let flightID: String?
    package let flight: PricedFlight
    /// The day of the departure at the origin.
    package let day: Day?
    /// The destination's amounts.
    package let baseFare: Int
    package let tax: Int
    package let petTax: Int

    package init(flightID: String?, flight: PricedFlight, day: Day?, destination: FareAmounts) {
        self.flightID = flightID
        self.flight = flight
        self.day = day
        (baseFare, tax, petTax) = (destination.baseFare, destination.tax, destination.petTax)
    }

    private enum CodingKeys: String, CodingKey {
        case flight, day, tax
        case flightID = "flight_id"
        case baseFare = "base_fare"
        case petTax = "pet_tax"
    }
}

/// The body of the queries `tariff.offers`, `tariff.steps` and `tariff.comparison`, from booking-intake to pricing. It
/// contains all inputs, because pricing stores nothing.
package struct PricingTask: Codable, Sendable, Equatable {
    package let tariff: Tariff
    /// The database's time.
    package let now: Timestamp
    package let flights: [PriceBasis]
    /// For `tariff.steps`: see ``PricesQuery/includesFuture``.
    package var includesFuture: Bool?
    /// For `tariff.comparison`: the tariff that would replace ``tariff``.
    package var proposed: Tariff?
    /// For `tariff.comparison`: the value of ``TariffPreview/next``.
    package var next: String?

    /// The most flights in one task.
    package static let maxFlights = 500
    /// The size limit of the internal messages that carry a tariff, which alone may fill an ordinary message.
    package static let maxBodySize = 1 << 20

    package init(tariff: Tariff, now: Timestamp, flights: [PriceBasis]) {
        self.tariff = tariff
        self.now = now
        self.flights = flights
    }

    /// Decodes a task, and checks that no computation with its numbers can overflow.
    static func read(_ body: [UInt8]) throws -> PricingTask {
        let task = try JSON.decode(Self.self, from: body, limit: maxBodySize)
        let isInRange = task.flights.allSatisfy { basis in
            basis.flight.isInRange && [basis.baseFare, basis.tax, basis.petTax].allSatisfy(Contract.amounts.contains)
        }
        guard isInRange, task.flights.count <= 2 * maxFlights, task.tariff.isInRange, task.proposed?.isInRange != false
        else { throw Unreadable(.unexpectedFields, "a number is out of range") }
        return task
    }

    private enum CodingKeys: String, CodingKey {
        case tariff, now, flights, proposed, next
        case includesFuture = "includes_future"
    }
}

extension Tariff {
    fileprivate var isInRange: Bool {
        let areRulesValid = rules.allSatisfy { rule in
            guard let object = try? JSON.object(JSON.encode(rule)) else { return false }
            var fields = Fields(object)
            _ = TariffRule(&fields)
            return fields.problems.isEmpty
        }
        return areRulesValid && rules.count <= TariffSet.maxRules && roundTo > 0 && Contract.amounts.contains(roundTo)
    }
}

/// A flight's amounts for each step of time and load, in the form in which booking-intake stores them.
package struct Offer: Codable, Sendable, Equatable {
    /// The steps of each period, as `[PriceStep].text`. The last period of an offer that must be renewed has no steps.
    package let periods: [String]
    /// The time at which each period after the first begins.
    package let starts: [Timestamp]
    /// When booking-intake must ask for the further periods; nil if the offer lasts until the departure.
    package let renewAt: Timestamp?

    package init(periods: [String], starts: [Timestamp], renewAt: Timestamp?) {
        self.periods = periods
        self.starts = starts
        self.renewAt = renewAt
    }

    private enum CodingKeys: String, CodingKey {
        case periods, starts
        case renewAt = "renew_at"
    }
}

/// The reply to `tariff.offers`.
package struct OfferList: Codable, Sendable, Equatable {
    /// The offers of the task's first flights, as many as fit into a message, and at least one.
    package let offers: [Offer]

    package init(offers: [Offer]) { self.offers = offers }
}
