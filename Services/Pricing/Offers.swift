import CarameloContract

extension FlightRules {
    /// An offer has all periods that begin within this time, so that its flight stays on sale while pricing is down.
    private static let minOfferSeconds = 7 * 86_400
    /// An offer that ends before the departure is renewed this long before its end.
    private static let renewalSeconds = 3 * 86_400
    /// Later periods are added while an offer has fewer steps. Usual tariffs then need no renewal, and the offers of a
    /// tariff with hundreds of steps stay small.
    private static let usualOfferSteps = 48
    /// The number of steps after which an explanation omits the later periods.
    private static let maxExplainedSteps = 500

    /// What booking-intake needs to sell the flight from `now` on.
    func offer(from now: Timestamp) -> Offer {
        let horizon = now.advanced(bySeconds: Self.minOfferSeconds)
        var (periods, end) = periods(from: now) { time, steps in time > horizon && steps >= Self.usualOfferSteps }
        if let end { periods.append(FlightPrices.Period(from: end, steps: [])) }
        return Offer(
            periods: periods.map(\.steps.text), starts: periods.compactMap(\.from),
            renewAt: end?.advanced(bySeconds: -Self.renewalSeconds))
    }

    /// The flight's prices as people see them; see ``PricesQuery/includesFuture``.
    func prices(from now: Timestamp, includesFuture: Bool) -> FlightPrices {
        // Each step can name every rule.
        let fitting = includesFuture ? PricingTask.maxBodySize / max(1, sizeOfNames) : 0
        let (periods, end) = periods(from: now, namesRules: includesFuture) { _, steps in
            steps >= min(fitting, Self.maxExplainedSteps)
        }
        let first = effects(at: now)[0]
        return FlightPrices(
            periods: periods, until: end, takesDestinationFare: (basis.flight.baseFare ?? first.baseFare) == nil,
            takesDestinationTax: (basis.flight.tax ?? first.tax) == nil)
    }
}

extension PricingTask {
    /// The reply to `tariff.offers`.
    var offers: OfferList {
        let book = RuleBook(tariff)
        var offers: [Offer] = []
        var size = 0
        for basis in flights where size < Self.maxBodySize {
            let offer = book.rules(for: basis).offer(from: now)
            size += offer.periods.reduce(0) { $0 + $1.utf8.count }
            offers.append(offer)
        }
        return OfferList(offers: offers)
    }

    /// The reply to `tariff.steps`.
    var prices: PriceList {
        let book = RuleBook(tariff)
        return PriceList(
            flights: flights.map { book.rules(for: $0).prices(from: now, includesFuture: includesFuture == true) })
    }
}
