import CarameloContract
import CarameloHTML
import CarameloHistory
import CarameloLanguages
import CarameloLedger
import CarameloTime
import CarameloWebPages

/// Renders all bookings of a trip, with a table for each leg.
struct TripView {
    let trip: TripBookings
    /// The request id of the booking whose page is being shown. That booking gets no link.
    let current: String
    let clock: LocalClock
    let context: RequestContext

    @HTMLBuilder var html: HTML {
        if let conflicts = trip.outOfOrder { tag("p", ["class": "alert"]) { conflicts.warning(in: context.language) } }
        for leg in legs {
            tag("h3") { heading(of: leg.first?.outcome) }
            peopleTable(headings, style: "trip") { for booking in leg { row(booking) } }
        }
        if trip.next == nil {
            totals
        } else {
            tag("p", ["class": "note"]) {
                context.localized(
                    "Later bookings are missing here: the command bookings trip shows them.",
                    "Aquí faltan reservas posteriores: el comando bookings trip las muestra.")
            }
        }
    }

    private var totals: HTML {
        tag("dl", ["class": "facts"]) {
            fact(context.localized("Sales channel", "Canal de venta"), outcomes.compactMap(\.publisher).first)
            fact(context.localized("Trip total", "Total del viaje"), total(of: .confirmed))
            if outcomes.contains(where: { $0.displayStatus == .cancelled }) {
                fact(context.localized("Cancelled", "Cancelado"), total(of: .cancelled))
            }
            if outcomes.contains(where: { $0.displayStatus == .replaced }) {
                fact(context.localized("Exchanged", "Cambiado"), total(of: .replaced))
            }
        }
    }

    private var outcomes: [BookingOutcome] { trip.bookings.compactMap(\.outcome) }

    /// The bookings grouped by flight, in the order of departure. Bookings without a flight come last, grouped by
    /// destination. The reply does not name the flight of a pending booking, so pending bookings form a separate leg.
    private var legs: [[BookingStatus]] {
        func rank(_ leg: [BookingStatus]) -> (Timestamp, Int) {
            (leg.compactMap { $0.outcome?.departsAt }.first ?? .latest, leg.first?.number ?? 0)
        }
        let legs = Dictionary(grouping: trip.bookings) { booking in
            booking.outcome.map { [$0.flightID, $0.flightID == nil ? $0.destination : nil] }
        }
        return legs.values.sorted { rank($0) < rank($1) }
    }

    private func total(of displayStatus: BookingOutcome.DisplayStatus) -> String? {
        outcomes.filter { $0.displayStatus == displayStatus }.compactMap(\.totalPrice).checkedSum.map(context.price)
    }

    private var headings: [String] {
        [
            context.localized("Passenger", "Pasajero"), context.localized("Booking", "Reserva"),
            context.localized("Status", "Estado"),
            context.localized("Price", "Precio"), context.localized("E-mail", "Correo"),
        ]
    }

    @HTMLBuilder private func heading(of outcome: BookingOutcome?) -> HTML {
        if let outcome {
            outcome.destination.map { route(from: outcome.origin, to: $0) }
                ?? context.localized("No destination", "Sin destino")
            if let flightID = outcome.flightID {
                ", "
                link(flightID, flightPath(flightID))
            }
            if let departure = outcome.departsAt {
                ", "
                tag("span", ["class": "departure"]) {
                    RouteTimes(of: outcome, clock: clock, language: context.language).short(departure, at: .origin)
                }
            }
        } else {
            context.localized("Pending bookings", "Reservas pendientes")
        }
    }

    private func row(_ booking: BookingStatus) -> HTML {
        let outcome = booking.outcome
        let name = context.name(ofPassenger: outcome?.passengerName ?? booking.id)
        return tag("tr") {
            tag("td") {
                if booking.id == current { tag("strong") { name } } else { link(name, bookingPath(booking.id)) }
            }
            tag("td") { context.number(ofBooking: booking.number) }
            tag("td") {
                context.badge(of: booking)
                if let id = outcome?.replacedBooking { exchange(context.localized("replaces ", "reemplaza la "), id) }
                if let id = outcome?.replacedBy {
                    exchange(context.localized("replaced by ", "reemplazada por la "), id)
                }
            }
            tag("td", ["class": "number"]) { outcome?.totalPrice.map(context.formatter.amount) ?? "" }
            tag("td", ["class": "wide"]) { outcome?.email ?? "" }
        }
    }

    private func exchange(_ relation: String, _ requestID: String) -> HTML {
        tag("span", ["class": "quiet exchange"]) {
            relation
            context.link(toBooking: requestID, among: trip.bookings)
        }
    }
}

extension BookingOutcome {
    /// ``replaces``, unless the exchange was rejected and so has replaced nothing.
    var replacedBooking: String? { status == .rejected ? nil : replaces }
}

extension RequestContext {
    /// A link that shows the booking's number, or its id if the booking is not among `bookings`.
    func link(toBooking requestID: String, among bookings: [BookingStatus]) -> HTML {
        let name = bookings.first { $0.id == requestID }.map { number(ofBooking: $0.number) }
        return CarameloWebPages.link(name ?? requestID, bookingPath(requestID))
    }
}
