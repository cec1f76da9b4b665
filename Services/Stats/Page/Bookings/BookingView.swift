import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloHistory
import CarameloTime
import CarameloWebPages

/// Renders the sections of a booking's page. A section whose query got no reply shows a note instead.
struct BookingView {
    let details: BookingWithHistory
    /// Nil if the booking has no flight or the query has failed.
    let bookedFlight: Flight?
    /// Nil if the query has failed.
    let bookedTrip: TripBookings?
    let clock: LocalClock
    /// The public URL of dead-letter's page; nil if it is not configured.
    let deadLetterPageURL: String?
    let context: RequestContext

    var formatter: HistoryFormatter {
        HistoryFormatter(language: context.language, clock: clock, of: details.booking?.outcome, flight: bookedFlight)
    }

    /// The booking's current state.
    @HTMLBuilder var currentState: HTML {
        switch details.booking {
        case nil: noReplyNote(context.localized("The booking", "La reserva"), by: "booking-intake")
        case .pending: pending
        case .decided(let outcome): decided(outcome)
        }
    }

    @HTMLBuilder private var pending: HTML {
        let request = details.history?.request
        tag("p", ["class": "note"]) {
            formatter.wait(for: details.history?.waitsFor, since: request?.at) + " "
            if let commands = formatter.waitingCommands(details.history?.waitingCommands) { commands + " " }
            link(context.localized("See the status of the services", "Ver el estado de los servicios"), "/health")
        }
        tag("dl", ["class": "facts"]) {
            fact(context.localized("Passenger", "Pasajero"), request?.after?.passengerName.map(formatter.orErased))
            fact(context.localized("E-mail", "Correo"), request?.after?.email.map(formatter.orErased))
            fact(context.localized("Origin", "Origen"), bookedFlight?.origin)
            fact(context.localized("Destination", "Destino"), bookedFlight?.destination)
            flight(details.flightID, of: nil)
            movedFrom(request?.after?.flightID)
            fact("Id", details.requestID)
        }
    }

    @HTMLBuilder private func decided(_ outcome: BookingOutcome) -> HTML {
        if let reason = outcome.reason {
            tag("p", ["class": "note"]) { formatter.reason(ofOutcome: reason.rawValue).sentence }
        }
        if let problems = outcome.problems {
            tag("ul", ["lang": "en"]) { for problem in problems { tag("li") { problem.inWords } } }
        }
        tag("dl", ["class": "facts"]) {
            fact(context.localized("Passenger", "Pasajero"), outcome.passengerName.map(formatter.orErased))
            fact(context.localized("E-mail", "Correo"), outcome.email.map(formatter.orErased))
            fact(context.localized("Phone", "Teléfono"), outcome.phone)
            fact(context.localized("Language", "Idioma"), outcome.language.map(formatter.languageName))
            fact(context.localized("Age", "Edad"), outcome.passengerAge.map { String($0) })
            fact(context.localized("Origin", "Origen"), outcome.origin ?? bookedFlight?.origin)
            fact(context.localized("Destination", "Destino"), outcome.destination)
            flight(outcome.flightID, of: outcome)
            movedFrom(outcome.movedFrom?.flightID)
            fact(context.localized("Pet", "Mascota"), outcome.hasPet == true ? context.localized("yes", "sí") : nil)
            fact("Total", outcome.totalPrice.map(context.price))
            fact(
                context.localized("Price when rejected", "Precio al rechazarla"),
                outcome.currentTotal.map(context.price))
            exchange(context.localized("Replaces", "Reemplaza a"), outcome.replacedBooking)
            exchange(context.localized("Replaced by", "Reemplazada por"), outcome.replacedBy)
            fact(context.localized("Sales channel", "Canal de venta"), outcome.publisher)
            fact("Id", outcome.requestID)
        }
    }

    @HTMLBuilder private func flight(_ id: String?, of outcome: BookingOutcome?) -> HTML {
        if let id {
            tag("div") {
                tag("dt") { context.localized("Flight", "Vuelo") }
                tag("dd") {
                    link(id, flightPath(id))
                    if bookedFlight?.status == .cancelled {
                        " "
                        tag("span", ["class": "badge cancelled"]) { context.localized("cancelled", "cancelado") }
                    }
                }
            }
            let times = RouteTimes(of: outcome, flight: bookedFlight, clock: clock, language: context.language)
            let departure = outcome?.departsAt ?? bookedFlight?.departsAt
            fact(context.localized("Departure", "Salida"), departure.map { times.long($0, at: .origin) })
            let arrival = outcome?.arrivesAt ?? bookedFlight?.arrivesAt
            fact(context.localized("Arrival", "Llegada"), arrival.map { times.long($0, at: .destination) })
        }
    }

    /// An entry that links to the booking on the other side of an exchange.
    @HTMLBuilder private func exchange(_ relation: String, _ requestID: String?) -> HTML {
        if let requestID {
            tag("div") {
                tag("dt") { relation }
                tag("dd") { context.link(toBooking: requestID, among: bookedTrip?.bookings ?? []) }
            }
        }
    }

    /// The requested flight, if the booking was moved while it was pending.
    private func movedFrom(_ requested: String?) -> HTML {
        fact(
            context.localized("Moved from flight", "Trasladada del vuelo"),
            requested == details.flightID ? nil : requested)
    }

    func noReplyNote(_ part: String, by service: String) -> HTML {
        tag("p", ["class": "note"]) {
            context.localized(
                "\(part) can't be shown: \(service) does not reply, or stats has no permission to query it.",
                "\(part): no se puede mostrar. \(service) no responde, o stats no tiene permiso para preguntarle.")
        }
    }
}
