import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloTime
import CarameloWebPages
import CarameloWorkbook

/// A list of flights, as an HTML table and as a download.
struct FlightTable {
    private let flights: [Flight]
    private let filter: FlightFilter
    private let clock: LocalClock
    private let context: RequestContext

    init(_ flights: [Flight], _ filter: FlightFilter, _ clock: LocalClock, _ context: RequestContext) {
        self.flights = flights
        self.filter = filter
        self.clock = clock
        self.context = context
    }

    var html: HTML {
        let headings = [
            context.localized("Flight", "Vuelo"), context.localized("Route", "Ruta"),
            context.localized("Departure and arrival", "Salida y llegada"),
            context.localized("Price", "Precio") + " (\(context.currency))", context.localized("Seats", "Puestos"),
            context.localized("Load factor", "Ocupación"),
        ]
        return tag("table", ["class": "flights"]) {
            tag("thead") { tag("tr") { for heading in headings { tag("th", ["scope": "col"]) { heading } } } }
            tag("tbody") { for flight in flights { row(flight) } }
        }
    }

    private func row(_ flight: Flight) -> HTML {
        tag("tr") {
            tag("td") { link(flight.flightID, flightPath(flight.flightID)) }
            tag("td") { route(from: flight.origin, to: flight.destination) }
            tag("td", ["class": "number"]) { times(of: flight) }
            tag("td", ["class": "number"]) { flight.totalPrice.map(context.formatter.amount) ?? "" }
            tag("td") { availability(of: flight) }
            tag("td", ["class": "number"]) { loadMeter(flight.loadPercent, context) }
        }
    }

    private func times(of flight: Flight) -> HTML {
        let times = RouteTimes(flight: flight, clock: clock, language: context.language)
        let lines = times.span(from: flight.departsAt, to: flight.arrivesAt)
        return HTML {
            for (index, line) in lines.enumerated() {
                if index > 0 { tag("br", [:]) }
                line
            }
        }
    }

    @HTMLBuilder private func availability(of flight: Flight) -> HTML {
        if flight.status != nil, flight.status != .scheduled {
            tag("span", ["class": flight.status == .cancelled ? "badge cancelled" : "badge"]) { status(of: flight) }
        } else if flight.hasSaleEnded {
            tag("span", ["class": "badge pending"]) { context.localized("sale ended", "venta cerrada") }
        } else {
            let free = context.formatter.count(flight.availableSeats)
            let seats = context.formatter.count(flight.seats)
            context.localized("\(free) of \(seats) free", "\(free) de \(seats) libres")
            if let held = flight.seatsHeld, held > 0 {
                ", \(context.formatter.count(held)) " + context.localized("held", held == 1 ? "apartado" : "apartados")
            }
        }
    }

    /// An unknown status from a later release is shown as its raw value.
    private func status(of flight: Flight) -> String {
        switch flight.status {
        case .scheduled: context.localized("scheduled", "programado")
        case .departed: context.localized("departed", "ya salió")
        case .cancelled: context.localized("cancelled", "cancelado")
        default: flight.status?.rawValue ?? ""
        }
    }

    var download: PageTable {
        typealias Cell = Spreadsheet.Cell
        func time(_ time: Timestamp?, in zone: String?) -> Cell? {
            time.map { .text(clock.shownAtAirport(in: zone).wallTime($0).withoutZone) }
        }
        // Programs read these files, so new columns go at the end.
        var columns: [(heading: String, cell: (Flight) -> Cell?)] = [
            (context.localized("Flight", "Vuelo"), { Cell.text($0.flightID) }),
            (context.localized("Departure", "Salida"), { time($0.departsAt, in: $0.originTimeZone) }),
            (context.localized("Destination", "Destino"), { Cell.text($0.destination) }),
            (context.localized("Seats", "Puestos"), { Cell.number($0.seats) }),
            (context.localized("Free", "Libres"), { Cell.number($0.availableSeats) }),
            (context.localized("Status", "Estado"), { Cell.text(status(of: $0)) }),
            (context.localized("Origin", "Origen"), { $0.origin.map(Cell.text) }),
            (context.localized("Arrival", "Llegada"), { time($0.arrivesAt, in: $0.destinationTimeZone) }),
            (context.localized("Taken", "Ocupados"), { Cell.number($0.seatsTaken) }),
            (context.localized("Held", "Apartados"), { $0.seatsHeld.map(Cell.number) }),
            (context.localized("Load factor (%)", "Ocupación (%)"), { $0.loadPercent.map(Cell.number) }),
            (context.localized("Price", "Precio"), { $0.totalPrice.map(Cell.amount) }),
            (context.localized("Own fare", "Tarifa propia"), { $0.baseFare.map(Cell.amount) }),
            (context.localized("Own taxes", "Impuestos propios"), { $0.tax.map(Cell.amount) }),
            (context.localized("End of sale", "Cierre de venta"), { time($0.saleEndsAt, in: $0.originTimeZone) }),
        ]
        if flights.contains(where: { $0.originTimeZone != nil || $0.destinationTimeZone != nil }) {
            func name(_ zone: String?) -> Cell? { .text(clock.shownAtAirport(in: zone).name) }
            columns.append(
                (context.localized("Origin time zone", "Zona horaria del origen"), { name($0.originTimeZone) }))
            columns.append(
                (
                    context.localized("Destination time zone", "Zona horaria del destino"),
                    { name($0.destinationTimeZone) }
                ))
        }
        let rows: [[Cell]] = flights.map { flight in columns.map { $0.cell(flight) ?? .text("") } }
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Flights", "Vuelos"), headings: columns.map(\.heading), rows: rows),
            path: "/flights", query: filter.form, formatter: context.formatter)
    }
}

/// Formats a route: `Bogotá → Cali`, or only the destination if there is no origin.
func route(from origin: String?, to destination: String) -> String {
    origin.map { "\($0) → \(destination)" } ?? destination
}

/// A load factor as a bar and a percentage; empty for nil.
@HTMLBuilder func loadMeter(_ percent: Int?, _ context: RequestContext) -> HTML {
    if let percent {
        tag("span", ["class": "load"]) {
            tag("meter", ["max": "100", "value": "\(percent)", "aria-hidden": "true"]) {}
            context.formatter.percent(Double(percent) / 100)
        }
    }
}

extension Flight {
    /// The load factor in percent, rounded down so that 100 means full; nil if the flight is cancelled or has no seats.
    var loadPercent: Int? { status == .cancelled || seats == 0 ? nil : 100 * seatsTaken / seats }
}
