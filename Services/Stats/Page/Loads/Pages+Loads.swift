import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages

/// The page that shows how the flights of a period of travel sell.
extension Pages {
    /// This page does not refresh itself, because booking-intake scans the period's bookings for each request.
    func loads(_ context: RequestContext) async throws -> Response {
        let selection = try TravelSelection(context, today: today)
        let routes = try await routeLoads(selection).map { RouteLoadTable($0, selection, context) }
        if let routes, let format = context.query["file"] { return try routes.download.file(format) }
        let coming = routes == nil ? nil : try await comingFlights(selection)
        let title = context.localized("Loads", "Ocupación")
        return context.page(title, coming == nil ? .serviceUnavailable : .ok) {
            tag("h1") { "\(title): \(context.formatter.range(selection.days))" }
            travelMenu(selection, context)
            if let routes, let coming, !(routes.isEmpty && coming.count == 0) {
                attention(coming, selection, context)
                tag("section", ["id": "routes"]) {
                    tag("h2") { context.localized("Routes, emptiest first", "Rutas, de menor a mayor ocupación") }
                    routes.html
                }
            } else {
                let text = context.localized(
                    "No flights depart in this period.", "No sale ningún vuelo en este periodo.")
                emptyState(noReply: coming == nil, text, context)
            }
        }
    }

    /// The link to this page from the overview.
    func loadsLink(_ context: RequestContext) -> HTML {
        let form: Form = ["destination": context.destination]
        return tag("p") {
            link(
                context.localized("Which flights need attention?", "¿Qué vuelos necesitan atención?"),
                form.link("/loads"))
            context.localized(
                " The figures below count by date of sale.", " Las cifras siguientes cuentan por fecha de venta.")
        }
    }

    private func travelMenu(_ selection: TravelSelection, _ context: RequestContext) -> HTML {
        tag("div", ["class": "times travel"]) {
            tag("nav", ["class": "switch", "aria-label": context.localized("Departure", "Salida")]) {
                for span in TravelSelection.Span.allCases {
                    let form: Form = ["time": span.rawValue, "destination": selection.destination]
                    tag("a", ["href": form.link("/loads"), "aria-current": span == selection.span ? "true" : nil]) {
                        span.name(in: context.language)
                    }
                }
            }
            tag("form", ["class": "dates", "action": "/loads"]) {
                hidden("destination", selection.destination ?? "")
                dateFields(selection.days, context)
            }
            if let destination = selection.destination {
                tag("p", ["class": "note"]) {
                    context.localized("Only \(destination). ", "Solo \(destination). ")
                    link(
                        context.localized("Show all destinations", "Ver todos los destinos"),
                        selection.form.without("destination").link("/loads"))
                }
            }
        }
    }

    @HTMLBuilder private func attention(
        _ coming: ComingFlights, _ selection: TravelSelection, _ context: RequestContext
    )
        -> HTML
    {
        if let days = selection.comingDays, coming.count > 0 {
            let filter = FlightFilter(selection.form, days: days, sample: [])
            let lists = [
                ("emptiest", context.localized("The emptiest flights", "Los vuelos más vacíos"), coming.emptiest),
                ("fullest", context.localized("The fullest flights", "Los vuelos más llenos"), coming.fullest),
            ]
            let count = context.formatter.count(coming.count)
            let range = context.formatter.range(days)
            tag("p", ["class": "quiet"]) {
                context.localized("Coming flights, \(range): \(count). ", "Próximos vuelos, \(range): \(count). ")
                context.localized(
                    "The price is that of the next seat, with taxes. ",
                    "El precio es el del próximo puesto, con impuestos. ")
                link(context.localized("Show all flights", "Ver todos los vuelos"), filter.form.link("/flights"))
            }
            for (id, heading, flights) in lists where !flights.isEmpty {
                tag("section", ["id": id]) {
                    tag("h2") { heading }
                    FlightTable(flights, filter, forecasts.clock, context).html
                }
            }
        }
    }

    /// The lines of all routes; nil if booking-intake does not reply.
    private func routeLoads(_ selection: TravelSelection) async throws(CommandReply) -> [LoadList.Line]? {
        var query = LoadsQuery(by: .route, departing: selection.days)
        query.destination = selection.destination
        var lines: [LoadList.Line] = []
        repeat {
            guard let page = try await askLedger(query) else { return nil }
            lines += page.lines
            query.after = page.next
        } while query.after != nil
        return lines
    }

    /// Nil if booking-intake does not reply.
    private func comingFlights(_ selection: TravelSelection) async throws(CommandReply) -> ComingFlights? {
        guard let days = selection.comingDays else { return ComingFlights([]) }
        // Without an origin, the query's days are those of the installation, whose date can differ by two days.
        let nearby = days.lowerBound.advanced(by: -2)...days.upperBound.advanced(by: 2)
        guard let flights = try await allFlights(FlightsQuery(destination: selection.destination, days: nearby)) else {
            return nil
        }
        let selected = selection.days.lowerBound...days.upperBound
        return ComingFlights(
            flights.filter {
                selected.contains(forecasts.clock.forAirport(in: $0.originTimeZone).day(of: $0.departsAt))
            })
    }
}
