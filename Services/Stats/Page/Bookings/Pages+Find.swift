import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloHistory
import CarameloWebPages

/// The search for bookings.
extension Pages {
    func searchForm(_ context: RequestContext, text: String? = nil) -> HTML {
        tag("form", ["class": "ask", "method": "post", "action": searchAction("/find"), "role": "search"]) {
            field(
                context.localized("Find a booking", "Buscar una reserva"), "text", text,
                [
                    "required": "",
                    "placeholder": context.localized("Number, name, e-mail or id", "Número, nombre, correo o id"),
                ], type: "search")
            button(context.localized("Search", "Buscar"))
        }
    }

    /// Shows one page of the bookings that match a text. If the whole search has exactly one match, redirects to it.
    func find(_ context: RequestContext) async -> Response {
        let text = context.query["text"]?.trimmed ?? ""
        if text.isEmpty { return searchPage(nil, context) { searchHint(context) } }
        let query = FindQuery(text: text, after: context.query["after"])
        switch await queries.ask(query) {
        case .success(let found):
            if query.after == nil, found.next == nil, found.bookings.count == 1 {
                return .redirect(to: bookingPath(found.bookings[0].id))
            }
            return searchPage(text, context) { results(found, of: query, context) }
        case .failure(let failure) where failure.code == .invalidRequest:
            return searchPage(text, context, .badRequest) {
                alert(context.localized("This search text is not valid.", "Eso no se puede buscar."))
                searchHint(context)
            }
        case .failure:
            return searchPage(text, context, .serviceUnavailable) { emptyState(noReply: true, "", context) }
        }
    }

    private func searchPage(
        _ text: String?, _ context: RequestContext, _ status: Response.Status = .ok, @HTMLBuilder _ content: () -> HTML
    ) -> Response {
        let title = context.localized("Bookings", "Reservas")
        return context.page(title, status) {
            tag("h1") { title }
            searchForm(context, text: text)
            content()
        }
    }

    private func searchHint(_ context: RequestContext) -> HTML {
        tag("p", ["class": "quiet"]) {
            context.localized(
                "Type the booking's number or id, a whole e-mail address, or words of the passenger's name.",
                "Escriba el número o el id de la reserva, un correo completo o palabras del nombre del pasajero.")
        }
    }

    @HTMLBuilder private func results(_ found: FoundBookings, of query: FindQuery, _ context: RequestContext) -> HTML {
        if !found.bookings.isEmpty {
            BookingTable(bookings: found.bookings, clock: forecasts.clock, context: context).html
        } else if found.next != nil {
            emptyState(noReply: false, context.localized("Nothing found so far.", "Nada hasta ahora."), context)
        } else if query.after != nil {
            emptyState(
                noReply: false, context.localized("No earlier booking matches.", "Ninguna reserva anterior coincide."),
                context)
        } else {
            emptyState(noReply: false, context.localized("No booking matches.", "Ninguna reserva coincide."), context)
            searchHint(context)
        }
        if found.bookings.isEmpty {
            tag("p", ["class": "quiet"]) {
                context.localized(
                    "Try fewer words of the name, or only their beginnings. Ids are case-sensitive.",
                    "Pruebe con menos palabras del nombre, o solo con su comienzo. Los id distinguen mayúsculas.")
            }
        }
        if let next = found.next {
            tag("p", ["class": "note"]) {
                // The cursor is a booking number, except within a large group, where it has 16 digits.
                if next.count < 16 {
                    context.localized(
                        "Searched back to booking \(next). ", "Se buscó hacia atrás hasta la reserva \(next). ")
                }
                pageLink(
                    context.localized("Search earlier bookings", "Buscar en las reservas anteriores"), "/find",
                    ["text": query.text, "after": next])
            }
        }
    }
}
