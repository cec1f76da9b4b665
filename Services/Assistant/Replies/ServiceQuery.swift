import CarameloContract

/// A query to another service. There are no commands here, so a question can't change anything.
enum ServiceQuery: Sendable {
    case quote(QuoteRequest)
    case destinations
    case flight(FlightQuery)
    case flights(FlightsQuery)
    case booking(BookingQuery)
    case find(FindQuery)
    case customer(CustomerQuery)
    case report(ReportQuery)
    case forecast(ForecastQuery)
    case advice

    /// The query's routing key and body.
    var message: (key: String, body: [UInt8]) {
        switch self {
        case .quote(let query): (RoutingKey.queryQuote, JSON.encode(query))
        case .destinations: (RoutingKey.queryDestinations, JSON.encode(DestinationsQuery()))
        case .flight(let query): (RoutingKey.queryFlight, JSON.encode(query))
        case .flights(let query): (RoutingKey.queryFlights, JSON.encode(query))
        case .booking(let query): (RoutingKey.queryBooking, JSON.encode(query))
        case .find(let query): (RoutingKey.queryFind, JSON.encode(query))
        case .customer(let query): (RoutingKey.queryCustomer, JSON.encode(query))
        case .report(let query): (RoutingKey.queryReport, JSON.encode(query))
        case .forecast(let query): (RoutingKey.queryForecast, JSON.encode(query))
        case .advice: (RoutingKey.queryAdvice, JSON.encode(AdviceQuery()))
        }
    }
}
