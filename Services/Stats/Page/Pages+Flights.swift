import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages

/// The page of one flight, with its passengers.
extension Pages {
    /// The text for an empty list, or a note that booking-intake did not reply.
    func nothing(_ isUnanswered: Bool, _ text: String, _ visit: Visit) -> HTML {
        tag("p", ["class": "empty"]) {
            isUnanswered
                ? visit.say(
                    "booking-intake does not reply, or stats has no permission to query it.",
                    "booking-intake no responde, o stats no tiene permiso para preguntarle.")
                : text
        }
    }

    /// The time in `REPORT_TIME_ZONE`: `2026-12-01 09:30`.
    func time(_ time: Timestamp) -> String { forecasts.clock.wallTime(time).withoutZone }

    func times(of flight: Flight?, _ visit: Visit) -> RouteTimes {
        RouteTimes(flight: flight, clock: forecasts.clock, language: visit.language)
    }

    func flight(_ id: String, _ visit: Visit) async throws -> Response {
        let flight: Flight
        switch await queries.ask(FlightQuery(flightID: id)) {
        case .success(let found): flight = found
        case .failure(.rejected): return missingFlight(id, isUnknown: true, visit)
        case .failure: return missingFlight(id, isUnknown: false, visit)
        }
        let format = visit.query["file"]
        // A plain download is the gate's list, so it must never have those who lost their seats.
        let lostSeat = flight.status == .cancelled && (format == nil || visit.query["lost_seat"] != nil)
        guard let table = await PassengerTable(of: id, lostSeat: lostSeat, queries, visit) else {
            return missingFlight(id, isUnknown: false, visit)
        }
        if let format { return try table.download.file(format) }
        let changes = await changes(ChangesQuery(flightID: id), of: flight, visit)
        return visit.page(id) {
            tag("h1") { "\(id), \(route(from: flight.origin, to: flight.destination))" }
            tag("p", ["class": lostSeat ? "note" : nil]) { summary(of: flight, visit) }
            if flight.status != .cancelled { facts(of: flight, revenue: table.revenue, visit) }
            tag("section") {
                tag("h2") {
                    lostSeat ? visit.say("Whom to phone", "A quién llamar") : visit.say("Passengers", "Pasajeros")
                }
                if table.passengers.isEmpty {
                    nothing(false, noPassengers(on: flight, visit), visit)
                } else {
                    if lostSeat { tag("p", ["class": "quiet"]) { whoLostSeats(visit) } }
                    table.html
                }
            }
            if !table.outOfOrder.isEmpty {
                tag("section") {
                    tag("h2") { visit.say("Whom to phone: flights out of order", "A quién llamar: vuelos en desorden") }
                    table.outOfOrderHTML
                }
            }
            changes
        }
    }

    private func facts(of flight: Flight, revenue: Int?, _ visit: Visit) -> HTML {
        let words = visit.words
        let times = times(of: flight, visit)
        let load = flight.loadPercent.map { words.percent(Double($0) / 100) }
        return tag("dl", ["class": "facts short"]) {
            fact(visit.say("Arrival", "Llegada"), flight.arrivesAt.map { times.short($0, at: .destination) })
            fact(visit.say("End of sale", "Cierre de venta"), flight.saleEndsAt.map { times.short($0, at: .origin) })
            fact(visit.say("Price", "Precio"), flight.totalPrice.map(visit.price))
            fact(visit.say("Own fare", "Tarifa propia"), flight.baseFare.map(visit.price))
            fact(visit.say("Own taxes", "Impuestos propios"), flight.tax.map(visit.price))
            fact(visit.say("Seats taken", "Puestos ocupados"), words.count(flight.seatsTaken))
            fact(visit.say("Seats held", "Puestos apartados"), flight.seatsHeld.map(words.count))
            fact(visit.say("Load factor", "Ocupación"), load)
            fact(Measure.stillBooked(in: visit.language), revenue.map(visit.price))
        }
    }

    private func missingFlight(_ id: String, isUnknown: Bool, _ visit: Visit) -> Response {
        visit.page(id, isUnknown ? .notFound : .serviceUnavailable) {
            tag("h1") { id }
            nothing(!isUnknown, visit.say("There is no such flight.", "No existe ese vuelo."), visit)
        }
    }
}

/// The address of a flight's page.
func flightPath(_ flightID: String) -> String { (["id": flightID] as Form).link("/flights") }
