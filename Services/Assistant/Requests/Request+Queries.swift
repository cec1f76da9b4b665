import CarameloContract

extension Request {
    /// The maximum number of queries for one question.
    static let maxQueries = 4

    /// Returns the queries that answer the request.
    /// - Parameter bases: for a price request, the fare to quote for each destination.
    func queries(today: Day, bases: [String: FareBasis] = [:]) -> [ServiceQuery] {
        switch self {
        case .price(let price):
            // Travellers with and without a pet need separate quotes, because of the pet tax.
            let kinds = (price.pets > 0 ? [true] : []) + (price.pets < price.travellers ? [false] : [])
            return price.places.flatMap { place in
                kinds.map { hasPet -> ServiceQuery in
                    var quote = QuoteRequest(destination: place, hasPet: hasPet, hasPromotion: price.hasPromotion)
                    quote.flightID = bases[place]?.flightID
                    return .quote(quote)
                }
            }
        case .petTax(let places): return places.map { .destination(DestinationQuery(destination: $0)) }
        case .destinations: return [.destinations]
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
