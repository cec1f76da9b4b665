import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages
import CarameloWorkbook

/// Flights and their passenger lists.
extension Pages {
    private static let daysAhead = 30

    /// The flights of some days, by default the coming ones; or the one that the URL names.
    func flights(_ visit: Visit) async throws -> Response {
        if let id = visit.query["id"] { return try await flight(id, visit) }
        let choice = try TimeChoice(visit.query, today: today)
        let hasDates = choice.span == nil
        let days = hasDates ? choice.days : today...today.advanced(by: Self.daysAhead)
        let list = await flightList(days, visit)
        let table = flightTable(list?.flights ?? [], days, visit)
        if let format = visit.query["file"], list != nil { return try table.file(format) }
        var fares = ChangesQuery()
        fares.destination = visit.destination
        let changes = visit.destination == nil ? HTML {} : await changes(fares, visit)
        let title = visit.say("Flights", "Vuelos")
        return visit.page(title, visit.query["file"] == nil ? .ok : .serviceUnavailable, refresh: 60) {
            tag("h1") {
                hasDates
                    ? "\(title): \(visit.words.range(days))"
                    : visit.say("Flights of the coming 30 days", "Vuelos de los próximos 30 días")
            }
            tag("div", ["class": "times"]) {
                tag("form", ["class": "dates alone", "action": "/flights"]) {
                    hidden("destination", visit.destination ?? "")
                    dateFields(days, visit)
                }
            }
            if !table.sheet.rows.isEmpty {
                tag("div", ["id": "live"]) { table.html }
                if list?.next != nil {
                    tag("p", ["class": "quiet"]) {
                        visit.say(
                            "There are more: choose fewer days, or use bookings flight list.",
                            "Hay más: elija menos días, o use bookings flight list.")
                    }
                }
            } else {
                nothing(list == nil, visit.say("No flights are scheduled.", "No hay vuelos programados."), visit)
            }
            changes
        }
    }

    /// The first page of the flights; all pages for a download. Nil if one of them is missing.
    private func flightList(_ days: ClosedRange<Day>, _ visit: Visit) async -> (flights: [Flight], next: String?)? {
        var query = FlightsQuery(destination: visit.destination, days: days)
        var flights: [Flight] = []
        repeat {
            guard let page = await queries.read(query) else { return nil }
            flights += page.flights
            query.after = page.next
        } while query.after != nil && visit.query["file"] != nil
        return (flights, query.after)
    }

    /// The address of the flights to a destination, with the changes of its fare.
    func flightsPath(_ destination: String) -> String {
        let form: Form = ["destination": destination]
        return form.link("/flights")
    }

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

    private func flightTable(_ flights: [Flight], _ days: ClosedRange<Day>, _ visit: Visit) -> PageTable {
        PageTable(
            sheet: Spreadsheet(
                title: visit.say("Flights", "Vuelos"),
                headings: [
                    visit.say("Flight", "Vuelo"), visit.say("Departure", "Salida"), visit.say("Destination", "Destino"),
                    visit.say("Seats", "Puestos"), visit.say("Free", "Libres"), visit.say("Status", "Estado"),
                ],
                rows: flights.map { flight in
                    [
                        .text(flight.flightID), .text(time(flight.departsAt)), .text(flight.destination),
                        .number(flight.seats), .number(flight.seats - flight.seatsTaken),
                        .text(status(of: flight, visit)),
                    ]
                }),
            links: flights.map { flightPath($0.flightID) }, path: "/flights",
            query: ["from": "\(days.lowerBound)", "to": "\(days.upperBound)", "destination": visit.destination],
            words: visit.words)
    }

    /// The time in `REPORT_TIME_ZONE`: `2026-12-01 09:30`.
    func time(_ time: Timestamp) -> String { forecasts.clock.wallTime(time).withoutZone }

    private func flight(_ id: String, _ visit: Visit) async throws -> Response {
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
        let changes = await changes(ChangesQuery(flightID: id), visit)
        return visit.page(id) {
            tag("h1") { "\(id), \(flight.destination)" }
            tag("p", ["class": lostSeat ? "note" : nil]) { summary(of: flight, visit) }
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
            changes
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
