import CarameloContract

/// The prices of the new and changed flights.
extension TimetablePlan {
    /// The routes of the new flights that lack their own fare or tax.
    var routesWithoutFares: Set<FlightRoute> {
        let flights = entries.filter { $0.action == .new }.compactMap(\.terms)
        return Set(flights.filter { $0.baseFare == nil || $0.tax == nil }.map(FlightRoute.init))
    }

    /// Looks up the prices that the flights would have. After a failure, the remaining prices stay unknown.
    /// - Returns: whether all prices are known.
    mutating func fetchPrices(by ask: (PricesQuery) async -> PriceList?) async -> Bool {
        let changes = entries.indices.filter { entries[$0].isChange }
        for start in stride(from: 0, to: changes.count, by: PricesQuery.maxFlights) {
            let indices = changes[start...].prefix(PricesQuery.maxFlights)
            let flights = indices.compactMap { entries[$0].terms }.map(PricedFlight.init)
            guard let list = await ask(PricesQuery(flights: flights)) else { return false }
            for (index, prices) in zip(indices, list.flights) { entries[index].prices = prices }
        }
        return true
    }

    /// Warns of the new flights that lack the fare or the tax of their route. On a new route, the file's rows are
    /// compared with each other.
    /// - Parameter stored: the stored flights of ``routesWithoutFares``.
    mutating func warnOfMissingFares(among stored: [FlightRoute: [Flight]]) {
        var changed: [String: SaleTerms] = [:]
        var new: [FlightRoute: [(index: Int, terms: SaleTerms)]] = [:]
        for (index, entry) in entries.enumerated() {
            guard let terms = entry.terms else { continue }
            if entry.action == .changed { changed[entry.flightID] = terms }
            if entry.action == .new { new[FlightRoute(terms), default: []].append((index, terms)) }
        }
        for (route, rows) in new {
            guard let destination = destination(of: rows[0].terms) else { continue }
            let others = stored[route, default: []].map { changed[$0.flightID] ?? $0.terms }
            let fares = RouteFares(others.isEmpty ? rows.map(\.terms) : others, to: destination)
            for (index, terms) in rows {
                entries[index].remarks += fares.warnings(about: terms, prices: entries[index].prices)
            }
        }
    }
}

extension TimetablePlan.Entry {
    /// The price of the next seat once the row is applied, without a pet or promotion; nil if it is unknown.
    var price: Int? {
        guard let seats = terms?.seats else { return nil }
        return prices?.step(atLoad: (stored?.seatsInUse ?? 0) + 1, of: seats)?.total
    }
}
