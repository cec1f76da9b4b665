import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloHistory
import CarameloWebPages
import Logging

/// The page of one booking, and the action that resends its confirmation.
extension Pages {
    func booking(_ context: RequestContext) async -> Response {
        guard let id = context.query["id"]?.trimmed else { return .redirect(to: "/find") }
        guard (try? BookingQuery.read(JSON.encode(BookingQuery(requestID: id)))) != nil else {
            return unknownBooking(id, context) {}
        }
        async let trip = queries.trip(of: id)
        let details = await BookingWithHistory(of: id, readsGroup: false, queries)
        var flight: Flight?
        if let flightID = details.flightID { flight = await queries.read(FlightQuery(flightID: flightID)) }
        let view = BookingView(
            details: details, bookedFlight: flight, bookedTrip: await trip, clock: forecasts.clock,
            deadLetterPageURL: deadLetterPageURL, context: context)
        // An unreadable request never becomes a booking, but it may be a dead letter.
        if details.isUnknown { return unknownBooking(id, context) { view.letters } }
        let title = context.localized("Booking ", "Reserva ") + (details.booking.map { String($0.number) } ?? id)
        return context.page(title, details.booking == nil ? .serviceUnavailable : .ok) {
            tag("h1") {
                title + " "
                if let booking = details.booking { context.badge(of: booking) }
            }
            if context.query["resent"] != nil {
                tag("p", ["class": "good", "role": "status"]) {
                    context.localized(
                        "The mail is queued. It appears in the history once the mail server has answered.",
                        "El correo está en cola. Aparece en el historial cuando el servidor de correo responda.")
                }
            }
            view.currentState
            if details.hasConfirmation { resendForm(id, context) }
            view.trip
            view.history
            view.letters
        }
    }

    private func unknownBooking(_ id: String, _ context: RequestContext, @HTMLBuilder _ more: () -> HTML) -> Response {
        let title = context.localized("There is no such booking", "Esa reserva no existe")
        return context.page(title, .notFound) {
            tag("h1") { title }
            searchForm(context, text: id)
            more()
        }
    }

    private func resendForm(_ id: String, _ context: RequestContext) -> HTML {
        context.postForm("/booking/resend", "actions") {
            hidden("id", id)
            button(context.localized("Send the confirmation again", "Reenviar la confirmación"))
        }
    }

    /// Sends `booking.resend`. The message id contains the form's idempotency key, so a form that is submitted twice
    /// causes one mail.
    func resend(_ context: RequestContext) async throws -> Response {
        let command = try BookingResend.read(JSON.encode(BookingResend(requestID: context.form["id"] ?? "")))
        let id = command.requestID
        var reply = await queries.refusal(ofResending: id)
        if reply == nil {
            switch await queries.ask(command, id: "\(id).resend.\(context.action)") {
            case .success(let answer), .failure(.rejected(let answer)): reply = answer
            case .failure: break
            }
        }
        if reply?.ok == true {
            let author = context.recordedAuthor ?? ""
            logger.info("resending a confirmation", metadata: ["request_id": "\(id)", "by": "\(author)"])
            return .redirect(to: (["id": id, "resent": "1"] as Form).link("/booking"))
        }
        let title =
            reply == nil
            ? context.localized("booking-intake does not reply", "booking-intake no responde")
            : context.localized("The mail was not sent", "No se envió el correo")
        let status: Response.Status =
            reply == nil ? .serviceUnavailable : reply?.code == .notFound ? .notFound : .conflict
        return context.page(title, status) {
            tag("h1") { title }
            tag("p") { resendFailureText(reply, context) }
            tag("p") { link(context.localized("Back to the booking", "Volver a la reserva"), bookingPath(id)) }
        }
    }

    private func resendFailureText(_ reply: CommandReply?, _ context: RequestContext) -> String {
        guard let reply else {
            return context.localized(
                "The mail may still be sent. Look at the booking's history before you try again.",
                "Puede que el correo se envíe todavía. Mire el historial de la reserva antes de intentar de nuevo.")
        }
        switch reply.code {
        case .notFound: return context.localized("There is no such booking.", "Esa reserva no existe.")
        case .notConfirmed:
            return context.localized(
                "The booking is pending, has no address, or was made in another system.",
                "La reserva está pendiente, no tiene correo o se hizo en otro sistema.")
        default: return (reply.detail ?? reply.code?.rawValue ?? "").sentence
        }
    }
}
