import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloHistory
import CarameloWebPages

/// The search for bookings.
extension Pages {
    func searchForm(_ visit: Visit, text: String? = nil) -> HTML {
        tag("form", ["class": "ask", "action": "/find", "role": "search"]) {
            field(
                visit.say("Find a booking", "Buscar una reserva"), "text", text,
                [
                    "required": "",
                    "placeholder": visit.say("Number, name, e-mail or id", "Número, nombre, correo o id"),
                ], type: "search")
            button(visit.say("Search", "Buscar"))
        }
    }

    /// One page of the bookings that match a text. The only match of a finished search is opened at once.
    func find(_ visit: Visit) async -> Response {
        let text = visit.query["text"]?.trimmed ?? ""
        if text.isEmpty { return searchPage(nil, visit) { searchHint(visit) } }
        let query = FindQuery(text: text, after: visit.query["after"])
        switch await queries.ask(query) {
        case .success(let found):
            if query.after == nil, found.next == nil, found.bookings.count == 1 {
                return .redirect(to: bookingPath(found.bookings[0].id))
            }
            return searchPage(text, visit) { results(found, of: query, visit) }
        case .failure(let failure) where failure.code == .invalidRequest:
            return searchPage(text, visit, .badRequest) {
                alert(visit.say("This search text is not valid.", "Eso no se puede buscar."))
                searchHint(visit)
            }
        case .failure:
            return searchPage(text, visit, .serviceUnavailable) { nothing(true, "", visit) }
        }
    }

    private func searchPage(
        _ text: String?, _ visit: Visit, _ status: Response.Status = .ok, @HTMLBuilder _ content: () -> HTML
    ) -> Response {
        let title = visit.say("Bookings", "Reservas")
        return visit.page(title, status) {
            tag("h1") { title }
            searchForm(visit, text: text)
            content()
        }
    }

    private func searchHint(_ visit: Visit) -> HTML {
        tag("p", ["class": "quiet"]) {
            visit.say(
                "Type the booking's number or id, a whole e-mail address, or words of the passenger's name.",
                "Escriba el número o el id de la reserva, un correo completo o palabras del nombre del pasajero.")
        }
    }

    @HTMLBuilder private func results(_ found: FoundBookings, of query: FindQuery, _ visit: Visit) -> HTML {
        if !found.bookings.isEmpty {
            BookingTable(bookings: found.bookings, clock: forecasts.clock, visit: visit).html
        } else if found.next != nil {
            nothing(false, visit.say("Nothing found so far.", "Nada hasta ahora."), visit)
        } else if query.after != nil {
            nothing(false, visit.say("No earlier booking matches.", "Ninguna reserva anterior coincide."), visit)
        } else {
            nothing(false, visit.say("No booking matches.", "Ninguna reserva coincide."), visit)
            searchHint(visit)
        }
        if found.bookings.isEmpty {
            tag("p", ["class": "quiet"]) {
                visit.say(
                    "Try fewer words of the name, or only their beginnings. Ids are case-sensitive.",
                    "Pruebe con menos palabras del nombre, o solo con su comienzo. Los id distinguen mayúsculas.")
            }
        }
        if let next = found.next {
            tag("p", ["class": "note"]) {
                // The cursor is a booking number, except within a large group: then it has 16 digits.
                if next.count < 16 {
                    visit.say("Searched back to booking \(next). ", "Se buscó hacia atrás hasta la reserva \(next). ")
                }
                link(
                    visit.say("Search earlier bookings", "Buscar en las reservas anteriores"),
                    (["text": query.text, "after": next] as Form).link("/find"))
            }
        }
    }
}
