import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloHistory
import CarameloTime
import CarameloWebPages

/// A table of bookings, each with a link to its page.
struct BookingTable {
    let bookings: [BookingStatus]
    let clock: LocalClock
    let context: RequestContext

    var html: HTML {
        peopleTable([
            context.localized("Passenger", "Pasajero"), context.localized("Booking", "Reserva"),
            context.localized("Status", "Estado"),
            context.localized("Trip", "Viaje"), context.localized("E-mail", "Correo"),
        ]) {
            for booking in bookings { row(booking) }
        }
    }

    private func row(_ booking: BookingStatus) -> HTML {
        let outcome = booking.outcome
        let name = context.name(ofPassenger: outcome?.passengerName ?? booking.id)
        let routeText = outcome?.destination.map { route(from: outcome?.origin, to: $0) }
        let times = RouteTimes(of: outcome, clock: clock, language: context.language)
        let trip = [routeText, outcome?.flightID, outcome?.departsAt.map { times.short($0, at: .origin) }]
        return tag("tr") {
            tag("td") { link(name, bookingPath(booking.id)) }
            tag("td") { context.number(ofBooking: booking.number) }
            tag("td") { context.badge(of: booking) }
            tag("td", ["class": "wide"]) { trip.compactMap(\.self).joined(separator: ", ") }
            tag("td", ["class": "wide"]) { outcome?.email ?? "" }
        }
    }
}

/// Renders a table whose cells can be understood without headings, so that a row needs only two or three lines on a
/// phone.
/// - Parameter style: an additional CSS class.
func peopleTable(_ headings: [String], style: String? = nil, @HTMLBuilder _ rows: () -> HTML) -> HTML {
    tag("table", ["class": style.map { "people \($0)" } ?? "people"]) {
        tag("thead") { tag("tr") { for heading in headings { tag("th", ["scope": "col"]) { heading } } } }
        tag("tbody", [:], rows)
    }
}

/// The URL of a booking's page.
func bookingPath(_ requestID: String) -> String { (["id": requestID] as Form).link("/booking") }

extension RequestContext {
    /// The name, or a placeholder for the empty name of an erased passenger, so that a link has some text.
    func name(ofPassenger name: String) -> String {
        name.trimmed.isEmpty ? localized("(no name)", "(sin nombre)") : name
    }

    /// The booking number as mails show it, without thousands separators.
    func number(ofBooking number: Int) -> String { localized("no.\u{a0}\(number)", "n.º\u{a0}\(number)") }

    func badge(of booking: BookingStatus) -> HTML {
        let status = booking.outcome?.displayStatus
        let name =
            switch status {
            case .confirmed: localized("confirmed", "confirmada")
            case .rejected: localized("rejected", "rechazada")
            case .cancelled: localized("cancelled", "cancelada")
            case .replaced: localized("exchanged", "cambiada")
            case nil: localized("pending", "pendiente")
            }
        return tag("span", ["class": "badge \(status?.rawValue ?? "pending")"]) { name }
    }
}
