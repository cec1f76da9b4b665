import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

/// The list of flights, filtered by route and date.
extension Pages {
    private static let daysAhead = 30
    private static let flightsPerPage = 25

    /// One page of the flights, by default of the coming days; or the flight that the URL names.
    func flights(_ visit: Visit) async throws -> Response {
        if let id = visit.query["id"] { return try await flight(id, visit) }
        let choice = try TimeChoice(visit.query, today: today)
        let hasDates = choice.span == nil
        let days = hasDates ? choice.days : today...today.advanced(by: Self.daysAhead)
        let unfiltered = await queries.read(FlightsQuery(days: days))
        let filter = FlightFilter(visit.query, days: days, sample: unfiltered?.flights ?? [])
        let format = visit.query["file"]
        if let format, unfiltered != nil, let flights = try await allFlights(filter.query) {
            return try FlightTable(flights, filter, forecasts.clock, visit).download.file(format)
        }
        var query = filter.query
        query.after = visit.query["after"]
        var list = format == nil ? unfiltered : nil
        if list != nil, filter.hasRoute || query.after != nil { list = try await flightPage(query) }
        var fares = ChangesQuery()
        fares.destination = filter.destination
        let changes = filter.destination == nil ? HTML {} : await changes(fares, visit)
        let title = visit.say("Flights", "Vuelos")
        return visit.page(title, format == nil ? .ok : .serviceUnavailable, refresh: 60) {
            tag("h1") {
                hasDates
                    ? "\(title): \(visit.words.range(days))"
                    : visit.say("Flights of the coming 30 days", "Vuelos de los próximos 30 días")
            }
            tag("form", ["class": "filters", "action": "/flights"]) {
                filter.routeFields(visit)
                dateFields(days, visit)
            }
            if let list, !list.flights.isEmpty {
                tag("div", ["id": "live"]) { results(list, filter, visit) }
            } else {
                nothing(list == nil, filter.noFlights(visit), visit)
            }
            changes
        }
    }

    /// The address of the flights to a destination, with the changes of its fare.
    func flightsPath(_ destination: String) -> String {
        let form: Form = ["destination": destination]
        return form.link("/flights")
    }

    @HTMLBuilder private func results(_ list: FlightList, _ filter: FlightFilter, _ visit: Visit) -> HTML {
        let shown = Array(list.flights.prefix(Self.flightsPerPage))
        let next = shown.count < list.flights.count ? shown.last.map { FlightCursor(after: $0).text } : list.next
        let table = FlightTable(shown, filter, forecasts.clock, visit)
        table.html
        actions {
            if visit.query["after"] != nil {
                linkButton(visit.say("First page", "Primera página"), filter.form.link("/flights"))
            }
            if let next {
                let form: Form = filter.form + ["after": next]
                linkButton(visit.say("Later flights", "Vuelos siguientes"), form.link("/flights"), .primary)
            }
        }
        table.download.buttons
    }

    /// Nil if booking-intake does not reply.
    /// - Throws: a `CommandReply` if the URL has an invalid place or cursor.
    private func flightPage(_ query: FlightsQuery) async throws(CommandReply) -> FlightList? {
        switch await queries.ask(query) {
        case .success(let page): return page
        case .failure(.rejected(let reply)) where reply.code == .invalidRequest: throw reply
        case .failure: return nil
        }
    }

    /// The flights of all pages; nil if a page is missing.
    private func allFlights(_ query: FlightsQuery) async throws(CommandReply) -> [Flight]? {
        var query = query
        var flights: [Flight] = []
        repeat {
            guard let page = try await flightPage(query) else { return nil }
            flights += page.flights
            query.after = page.next
        } while query.after != nil
        return flights
    }
}
