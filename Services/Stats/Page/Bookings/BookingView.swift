import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloHistory
import CarameloTime
import CarameloWebPages

/// The parts of a booking's page. A part whose query got no reply says so.
struct BookingView {
    let story: BookingWithHistory
    /// Nil if the booking has no flight or the query has failed.
    let bookedFlight: Flight?
    /// Nil if the query has failed.
    let bookedTrip: TripBookings?
    let clock: LocalClock
    /// Where people reach dead-letter's page; nil if that is not set.
    let lettersAddress: String?
    let visit: Visit

    var words: HistoryWords {
        HistoryWords(language: visit.language, clock: clock, of: story.booking?.outcome, flight: bookedFlight)
    }

    /// The booking as it is now.
    @HTMLBuilder var present: HTML {
        switch story.booking {
        case nil: unanswered(visit.say("The booking", "La reserva"), by: "booking-intake")
        case .pending: pending
        case .decided(let outcome): decided(outcome)
        }
    }

    @HTMLBuilder private var pending: HTML {
        let request = story.history?.request
        tag("p", ["class": "note"]) {
            words.wait(for: story.history?.waitsFor, since: request?.at) + " "
            if let commands = words.waitingCommands(story.history?.waitingCommands) { commands + " " }
            link(visit.say("See the status of the services", "Ver el estado de los servicios"), "/health")
        }
        tag("dl", ["class": "facts"]) {
            fact(visit.say("Passenger", "Pasajero"), request?.after?.passengerName.map(words.orErased))
            fact(visit.say("E-mail", "Correo"), request?.after?.email.map(words.orErased))
            fact(visit.say("Origin", "Origen"), bookedFlight?.origin)
            fact(visit.say("Destination", "Destino"), bookedFlight?.destination)
            flight(story.flightID, of: nil)
            movedFrom(request?.after?.flightID)
            fact("Id", story.requestID)
        }
    }

    @HTMLBuilder private func decided(_ outcome: BookingOutcome) -> HTML {
        if let reason = outcome.rawReason {
            tag("p", ["class": "note"]) { words.reason(ofOutcome: reason).sentence }
        }
        if let problems = outcome.problems {
            tag("ul", ["lang": "en"]) { for problem in problems { tag("li") { problem.inWords } } }
        }
        tag("dl", ["class": "facts"]) {
            fact(visit.say("Passenger", "Pasajero"), outcome.passengerName.map(words.orErased))
            fact(visit.say("E-mail", "Correo"), outcome.email.map(words.orErased))
            fact(visit.say("Phone", "Teléfono"), outcome.phone)
            fact(visit.say("Language", "Idioma"), outcome.language.map(words.languageName))
            fact(visit.say("Age", "Edad"), outcome.passengerAge.map { String($0) })
            fact(visit.say("Origin", "Origen"), outcome.origin ?? bookedFlight?.origin)
            fact(visit.say("Destination", "Destino"), outcome.destination)
            flight(outcome.flightID, of: outcome)
            movedFrom(outcome.movedFrom?.flightID)
            fact(visit.say("Pet", "Mascota"), outcome.hasPet == true ? visit.say("yes", "sí") : nil)
            fact("Total", outcome.totalPrice.map(visit.price))
            fact(visit.say("Price when rejected", "Precio al rechazarla"), outcome.currentTotal.map(visit.price))
            exchange(visit.say("Replaces", "Reemplaza a"), outcome.replacedBooking)
            exchange(visit.say("Replaced by", "Reemplazada por"), outcome.replacedBy)
            fact(visit.say("Sales channel", "Canal de venta"), outcome.publisher)
            fact("Id", outcome.requestID)
        }
    }

    @HTMLBuilder private func flight(_ id: String?, of outcome: BookingOutcome?) -> HTML {
        if let id {
            tag("div") {
                tag("dt") { visit.say("Flight", "Vuelo") }
                tag("dd") {
                    link(id, flightPath(id))
                    if bookedFlight?.status == .cancelled {
                        " "
                        tag("span", ["class": "badge cancelled"]) { visit.say("cancelled", "cancelado") }
                    }
                }
            }
            let times = RouteTimes(of: outcome, flight: bookedFlight, clock: clock, language: visit.language)
            let departure = outcome?.departsAt ?? bookedFlight?.departsAt
            fact(visit.say("Departure", "Salida"), departure.map { times.long($0, at: .origin) })
            let arrival = outcome?.arrivesAt ?? bookedFlight?.arrivesAt
            fact(visit.say("Arrival", "Llegada"), arrival.map { times.long($0, at: .destination) })
        }
    }

    @HTMLBuilder private func exchange(_ relation: String, _ requestID: String?) -> HTML {
        if let requestID {
            tag("div") {
                tag("dt") { relation }
                tag("dd") { visit.link(toBooking: requestID, among: bookedTrip?.bookings ?? []) }
            }
        }
    }

    /// The requested flight, if the booking was moved while it was pending.
    private func movedFrom(_ requested: String?) -> HTML {
        fact(visit.say("Moved from flight", "Trasladada del vuelo"), requested == story.flightID ? nil : requested)
    }

    func unanswered(_ part: String, by service: String) -> HTML {
        tag("p", ["class": "note"]) {
            visit.say(
                "\(part) can't be shown: \(service) does not reply, or stats has no permission to query it.",
                "\(part): no se puede mostrar. \(service) no responde, o stats no tiene permiso para preguntarle.")
        }
    }
}
