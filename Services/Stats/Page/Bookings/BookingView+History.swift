import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloHistory
import CarameloTime
import CarameloWebPages

/// The sections for a booking's history, trip and dead letters.
extension BookingView {
    var history: HTML {
        section(context.localized("History", "Historial")) {
            if let history = details.history {
                tag("ol", ["class": "story"]) { for step in history.steps { item(step) } }
                if history.next != nil {
                    tag("p", ["class": "note"]) {
                        context.localized(
                            "Later steps are missing here: bookings status shows them.",
                            "Aquí faltan pasos posteriores: bookings status los muestra.")
                    }
                }
                tag("p", ["class": "quiet"]) {
                    context.localized("Times are in ", "Las horas están en ") + clock.wallTime(.now).zone + "."
                }
            } else {
                noReplyNote(context.localized("The history", "El historial"), by: "booking-intake")
            }
        }
    }

    /// The trip's section; empty if the trip consists of this booking alone.
    @HTMLBuilder var trip: HTML {
        let title = context.localized("Trip", "Viaje")
        if let bookedTrip {
            if bookedTrip.bookings.count > 1 {
                section(title) {
                    TripView(trip: bookedTrip, current: details.requestID, clock: clock, context: context).html
                }
            }
        } else {
            section(title) { noReplyNote(context.localized("The trip", "El viaje"), by: "booking-intake") }
        }
    }

    /// The section of dead letters; empty if the search was complete and found none.
    @HTMLBuilder var letters: HTML {
        let title = context.localized("Dead letters", "Mensajes fallidos")
        let letters = details.letters
        if letters.failure != nil {
            section(title) { noReplyNote(context.localized("The list", "La lista"), by: "dead-letter") }
        } else if !letters.found.isEmpty || letters.hasUnexamined {
            section(title) {
                tag("ol", ["class": "story"]) { for letter in letters.found { item(letter) } }
                if letters.hasUnexamined { tag("p", ["class": "quiet"]) { formatter.unexaminedLetters } }
            }
        }
    }

    private func section(_ title: String, @HTMLBuilder _ content: () -> HTML) -> HTML {
        tag("section") {
            tag("h2") { title }
            content()
        }
    }

    private func item(at time: Timestamp, @HTMLBuilder _ content: () -> HTML) -> HTML {
        tag("li") {
            tag("time", ["datetime": time.description]) { clock.wallTime(time).withoutZone }
            tag("div", [:], content)
        }
    }

    private func item(_ step: HistoryStep) -> HTML {
        item(at: step.at) {
            tag("p", ["class": step.step == .mailFailed ? "bad" : nil]) { formatter.headline(step) }
            for detail in formatter.details(from: step.before, to: step.after) {
                tag("p", ["class": "quiet"]) { detail }
            }
        }
    }

    private func item(_ letter: LetterLine) -> HTML {
        item(at: letter.at) {
            tag("p") {
                if let deadLetterPageURL {
                    link(letter.id, "\(deadLetterPageURL)/letters/\(letter.id.percentEncoded)")
                } else {
                    letter.id
                }
                " "
                tag("span", ["class": letter.status.isResolved ? "badge" : "badge pending"]) { name(of: letter.status) }
            }
            tag("p", ["class": "quiet", "lang": "en"]) { "\(letter.queue), \(letter.reason): \(letter.detail)" }
        }
    }

    private func name(of status: LetterStatus) -> String {
        switch status {
        case .open: context.localized("open", "abierto")
        case .replaying: context.localized("being replayed", "reintentándose")
        case .replayed: context.localized("replayed", "procesado")
        case .discarded: context.localized("discarded", "descartado")
        }
    }
}
