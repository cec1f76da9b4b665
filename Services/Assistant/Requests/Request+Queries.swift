import CarameloContract

extension Request {
    /// The maximum number of queries for one question, unless it compares the prices of all destinations.
    static let maxQueries = 4
    /// The maximum number of destinations in such a comparison, each of which needs a search and a quote.
    static let maxComparedPlaces = 300

    /// The journeys whose prices the answer needs. There are no places in it if the answer needs no price.
    func price(among destinations: [String]) -> Price {
        switch self {
        case .price(let price): price
        case .petTax(let places): Price(places: places, pets: 1)
        case .destinations(let listing) where listing.needsPrices && destinations.count <= Self.maxComparedPlaces:
            Price(places: destinations, pets: listing == .petTaxes ? 1 : 0)
        default: Price(places: [])
        }
    }

    /// Returns the queries that answer the request.
    /// - Parameter bases: the fare to quote for each destination of ``price(among:)``.
    func queries(today: Day, bases: [String: FareBasis] = [:]) -> [ServiceQuery] {
        switch self {
        case .price, .petTax: return price(among: []).quotes(bases)
        case .destinations:
            let onSale = bases.filter { $0.value != .standard }.keys.sorted()
            return [.destinations] + price(among: onSale).quotes(bases)
        case .flight(let id): return [.flight(FlightQuery(flightID: id))]
        case .flights(let flights):
            let days = flights.days ?? today...Period.end
            return flights.places.orAll.map { .flights(FlightsQuery(destination: $0, days: days)) }
        case .booking(let id): return [.booking(BookingQuery(requestID: id))]
        case .customer(let email): return [.customer(CustomerQuery(email: email))]
        case .statistics(let statistics): return statistics.scope.reports(by: statistics.view.parts)
        case .comments(let scope): return scope.reports(by: nil)
        case .recommendation(let days): return Scope(periods: days.map { [$0] } ?? []).reports(by: nil)
        case .forecast(let options):
            let days =
                switch options.span {
                case .days(let count): count
                case .day(let day): day.daysSince1970 - today.daysSince1970 + 1
                }
            return options.places.orAll.map { .forecast(ForecastQuery(days: days, destination: $0)) }
        case .candyStock, .fareAdvice: return [.advice]
        }
    }
}

extension Request.Listing {
    var needsPrices: Bool { self != .names && self != .count }
}

extension Request.Price {
    fileprivate func quotes(_ bases: [String: FareBasis]) -> [ServiceQuery] {
        // Travellers with and without a pet need separate quotes, because of the pet tax.
        let kinds = (pets > 0 ? [true] : []) + (pets < travellers ? [false] : [])
        return places.flatMap { place in
            kinds.map { hasPet -> ServiceQuery in
                var quote = QuoteRequest(destination: place, hasPet: hasPet, hasPromotion: hasPromotion)
                quote.flightID = bases[place]?.flightID
                if quote.flightID != nil, travellers > 1 {
                    quote.seats = min(travellers, BookingGroup.sizes.upperBound)
                }
                return .quote(quote)
            }
        }
    }
}

extension Request.Scope {
    fileprivate func reports(by unit: ReportUnit?) -> [ServiceQuery] {
        periods.orAll.flatMap { days in
            places.orAll.map {
                .report(ReportQuery(destination: $0, from: days?.lowerBound, to: days?.upperBound, by: unit))
            }
        }
    }
}

extension Request.Statistics.View {
    /// The unit into which the report is divided.
    var parts: ReportUnit? {
        switch self {
        case .series(let unit), .extreme(let unit, _): unit
        case .totals, .byDestination, .average, .ranking: nil
        }
    }
}

extension Array {
    /// The elements or, if the array is empty, a single nil that means "no filter".
    fileprivate var orAll: [Element?] { isEmpty ? [nil] : self }
}
