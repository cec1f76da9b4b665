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

    /// Shows one page of the flight list, by default for the coming days.
    func flights(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let hasDates = selection.span == nil
        let days = hasDates ? selection.days : today...today.advanced(by: Self.daysAhead)
        let unfiltered = await queries.read(FlightsQuery(days: days))
        let filter = FlightFilter(context.query, days: days, sample: unfiltered?.flights ?? [])
        let format = context.query["file"]
        if let format, unfiltered != nil, let flights = try await allFlights(filter.query) {
            return try FlightTable(flights, filter, forecasts.clock, context).download.file(format)
        }
        var query = filter.query
        query.after = context.query["after"]
        var list = format == nil ? unfiltered : nil
        if list != nil, filter.hasRoute || query.after != nil { list = try await flightPage(query) }
        var fares = ChangesQuery()
        fares.destination = filter.destination
        let changes = filter.destination == nil ? HTML {} : await changes(fares, context)
        let title = context.localized("Flights", "Vuelos")
        return context.page(title, format == nil ? .ok : .serviceUnavailable, refresh: 60) {
            tag("h1") {
                hasDates
                    ? "\(title): \(context.formatter.range(days))"
                    : context.localized("Flights of the coming 30 days", "Vuelos de los próximos 30 días")
            }
            tag("form", ["class": "filters", "action": "/flights"]) {
                filter.routeFields(context)
                dateFields(days, context)
            }
            if let list, !list.flights.isEmpty {
                tag("div", ["id": "live"]) { results(list, filter, context) }
            } else {
                emptyState(noReply: list == nil, filter.noFlights(context), context)
            }
            changes
        }
    }

    /// The URL of the list of flights to a destination, which also shows the changes of the destination's fare.
    func flightsPath(_ destination: String) -> String {
        let form: Form = ["destination": destination]
        return form.link("/flights")
    }

    @HTMLBuilder private func results(_ list: FlightList, _ filter: FlightFilter, _ context: RequestContext) -> HTML {
        let shown = Array(list.flights.prefix(Self.flightsPerPage))
        let next = shown.count < list.flights.count ? shown.last.map { FlightCursor(after: $0).text } : list.next
        let table = FlightTable(shown, filter, forecasts.clock, context)
        table.html
        actions {
            if context.query["after"] != nil {
                linkButton(context.localized("First page", "Primera página"), filter.form.link("/flights"))
            }
            if let next {
                let form: Form = filter.form + ["after": next]
                linkButton(context.localized("Later flights", "Vuelos siguientes"), form.link("/flights"), .primary)
            }
        }
        table.download.buttons
    }

    /// Queries one page of flights; returns nil if booking-intake does not reply.
    /// - Throws: a `CommandReply` if the URL has an invalid airport or cursor.
    private func flightPage(_ query: FlightsQuery) async throws(CommandReply) -> FlightList? {
        switch await queries.ask(query) {
        case .success(let page): return page
        case .failure(.rejected(let reply)) where reply.code == .invalidRequest: throw reply
        case .failure: return nil
        }
    }

    /// The flights of all pages; nil if a page is missing.
    func allFlights(_ query: FlightsQuery) async throws(CommandReply) -> [Flight]? {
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
