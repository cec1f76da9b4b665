import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages

/// The page of one flight, with its passengers.
extension Pages {
    /// Renders `text` in place of an empty list or, if `noReply` is true, a note that booking-intake did not reply.
    func emptyState(noReply: Bool, _ text: String, _ context: RequestContext) -> HTML {
        tag("p", ["class": "empty"]) {
            noReply
                ? context.localized(
                    "booking-intake does not reply, or stats has no permission to query it.",
                    "booking-intake no responde, o stats no tiene permiso para preguntarle.")
                : text
        }
    }

    /// Formats a time in `REPORT_TIME_ZONE`: `2026-12-01 09:30`, with the offset if that zone has not been chosen.
    func time(_ time: Timestamp) -> String {
        let local = forecasts.clock.wallTime(time)
        return forecasts.clock.isChosen ? local.withoutZone : local.description
    }

    func times(of flight: Flight?, _ context: RequestContext) -> RouteTimes {
        RouteTimes(flight: flight, clock: forecasts.clock, language: context.language)
    }

    func flight(_ context: RequestContext) async throws -> Response {
        let id = context.query["id"] ?? ""
        let flight: Flight
        switch await queries.ask(FlightQuery(flightID: id)) {
        case .success(let found): flight = found
        case .failure(.rejected): return missingFlight(id, isUnknown: true, context)
        case .failure: return missingFlight(id, isUnknown: false, context)
        }
        let format = context.query["file"]
        // The default download is the boarding list, so it must never include passengers who have lost their seats.
        let isForCalls = format == nil || context.query["to_call"] != nil
        let lostSeat = flight.status == .cancelled && (isForCalls || context.query["lost_seat"] != nil)
        guard var table = await PassengerTable(of: id, lostSeat: lostSeat, queries, context) else {
            return missingFlight(id, isUnknown: false, context)
        }
        if !isForCalls, flight.status == .cancelled { table.seatedToCall = [] }
        if let format { return try table.download.file(format) }
        let changes = await changes(ChangesQuery(flightID: id), of: flight, context)
        let prices = await priceSteps(of: flight, context)
        return context.page(id) {
            tag("h1") { "\(id), \(route(from: flight.origin, to: flight.destination))" }
            tag("p", ["class": lostSeat ? "note" : nil]) { summary(of: flight, context) }
            if flight.status != .cancelled { facts(of: flight, revenue: table.revenue, context) }
            prices
            tag("section") {
                tag("h2") {
                    lostSeat
                        ? context.localized("Whom to phone", "A quién llamar")
                        : context.localized("Passengers", "Pasajeros")
                }
                if table.passengers.isEmpty {
                    emptyState(noReply: false, noPassengers(on: flight, context), context)
                } else {
                    if lostSeat { tag("p", ["class": "quiet"]) { lostSeatsNote(context) } }
                    table.html
                }
            }
            if !table.seatedToCall.isEmpty {
                tag("section") {
                    tag("h2") {
                        context.localized(
                            "Whom to phone: passengers with a seat", "A quién llamar: pasajeros con puesto")
                    }
                    table.seatedToCallHTML
                }
            }
            changes
        }
    }

    private func priceSteps(of flight: Flight, _ context: RequestContext) async -> HTML {
        guard flight.hasOpenSale else { return HTML() }
        let list = await queries.read(PricesQuery(explaining: PricedFlight(flight.terms)))
        guard let prices = list?.flights.first.flatMap({ PriceExplanation(flight, $0) }) else {
            return tag("p", ["class": "note"]) {
                context.localized(
                    "The price steps are unknown: pricing does not reply, or stats has no permission to query it.",
                    "No se conocen los tramos de precio: pricing no responde, o stats no tiene permiso para preguntarle."
                )
            }
        }
        return PriceStepsView(prices: prices, times: times(of: flight, context), context: context).html
    }

    private func facts(of flight: Flight, revenue: Int?, _ context: RequestContext) -> HTML {
        let formatter = context.formatter
        let times = times(of: flight, context)
        let load = flight.loadPercent.map { formatter.percent(Double($0) / 100) }
        let noPrice =
            flight.awaitsPrice ? context.localized("none yet: not on sale", "aún no tiene: no está a la venta") : nil
        return tag("dl", ["class": "facts short"]) {
            fact(context.localized("Arrival", "Llegada"), flight.arrivesAt.map { times.short($0, at: .destination) })
            fact(
                context.localized("End of sale", "Cierre de venta"),
                flight.saleEndsAt.map { times.short($0, at: .origin) })
            fact(context.localized("Price", "Precio"), flight.totalPrice.map(context.price) ?? noPrice)
            for amount in FlightAmount.all {
                let label = context.localized(amount.ownLabel.english, amount.ownLabel.spanish)
                fact(label, flight[keyPath: amount.inFlight].map(context.price))
            }
            fact(context.localized("Seats taken", "Puestos ocupados"), formatter.count(flight.seatsTaken))
            fact(context.localized("Seats held", "Puestos apartados"), flight.seatsHeld.map(formatter.count))
            fact(context.localized("Load factor", "Ocupación"), load)
            fact(Measure.stillBooked(in: context.language), revenue.map(context.price))
        }
    }

    private func missingFlight(_ id: String, isUnknown: Bool, _ context: RequestContext) -> Response {
        context.page(id, isUnknown ? .notFound : .serviceUnavailable) {
            tag("h1") { id }
            emptyState(
                noReply: !isUnknown, context.localized("There is no such flight.", "No existe ese vuelo."), context)
        }
    }
}

/// The URL of a flight's page.
func flightPath(_ flightID: String) -> String { (["id": flightID] as Form).link("/flights") }
