import CarameloContract
import CarameloLanguages
import CarameloTime

/// The Spanish texts of mails, with the vocabulary and formats of Colombia.
struct Spanish: Wording {
    let language = "es"
    let invitation = "Después del viaje, cuéntenos cómo le fue:"
    let goodTrip = "¡Buen viaje!"
    let departurePassed = "La hora de salida ya pasó."
    let earlierMark = "¡SALE ANTES!"
    let cancelledMark = "CANCELADO:"
    let units = [(one: "día", many: "días"), (one: "hora", many: "horas"), (one: "minuto", many: "minutos")]

    func greeting(_ name: String) -> String { name.isEmpty ? "Hola:" : "Hola, \(name):" }

    func welcomeSubject(airline: String?) -> String { "Le damos la bienvenida" + (airline.map { " a \($0)" } ?? "") }

    func booking(_ number: Int) -> String { "Reserva \(number)" }

    func subject(_ headline: Headline, _ booking: BookingOutcome) -> String {
        "Reserva \(booking.bookingNumber)\(to(booking)): \(state(headline))"
    }

    func state(_ headline: Headline) -> String {
        switch headline {
        case .confirmed: "confirmada"
        case .confirmedOnOtherFlight: "confirmada en otro vuelo"
        case .rejected: "rechazada"
        case .cancelled: "cancelada"
        case .flightCancelled: "vuelo cancelado"
        case .otherFlight: "cambio de vuelo"
        case .otherDeparture: "nueva hora de vuelo"
        case .changed: "modificada"
        }
    }

    func sentence(_ notice: Notice, _ booking: BookingOutcome) -> String {
        let to = to(booking)
        let flight = booking.flightID.map { " \($0)" } ?? ""
        return switch notice {
        case .welcome:
            "Gracias por su primera reserva: ya hace parte de nuestro programa de fidelidad y gana puntos con cada "
                + "viaje."
        case .confirmed: "Su reserva\(to) está confirmada."
        case .rejected: "No pudimos confirmar su reserva\(to). \(cause(booking))"
        case .cancelled: "Su reserva\(to) queda cancelada, y los puntos de su precio se anulan."
        case .seatLost:
            "Lo sentimos: tuvimos que cancelar su vuelo\(flight)\(to) y no pudimos darle puesto en otro. "
                + "Su reserva queda cancelada."
        case .refund: "Para un reembolso u otro vuelo, comuníquese con nosotros o con quien le vendió el tiquete."
        case .rebooked:
            "Lo sentimos: tuvimos que cancelar su vuelo\(to). Pasamos su reserva al vuelo\(flight), al mismo precio."
        case .otherFlight: "Su reserva\(to) pasó a otro vuelo:\(flight). El precio sigue igual."
        case .otherDeparture: "Su vuelo\(flight)\(to) sale a otra hora. Su puesto se mantiene."
        case .changed: "Su reserva\(to) quedó modificada. El precio sigue igual."
        case .exchanged: "Su viaje quedó modificado: su nueva reserva\(to) está confirmada."
        case .replaced: "Su reserva \(booking.bookingNumber) fue reemplazada por una nueva y ya no es válida."
        case .nothingLeft: "No le queda ningún otro vuelo en este viaje."
        case .alternatives: "Si no le sirve, comuníquese con nosotros o con quien le vendió el tiquete."
        case .addressCorrected: "Desde ahora, los mensajes sobre esta reserva llegan a esta dirección."
        case .resent: "Le reenviamos este mensaje porque nos lo pidieron. Muestra la reserva como está ahora."
        case .followUp: "Su reserva cambió mientras le enviábamos el mensaje anterior. Este lo reemplaza."
        }
    }

    func warning(earlierBy length: String, _ departure: String) -> String {
        "ATENCIÓN: ahora sale \(length) ANTES, el \(departure)."
    }

    func quote(_ number: Int) -> String { "Si tiene alguna pregunta, indique el número de reserva \(number)." }

    func contact(_ contact: String) -> String { "Contacto: \(contact)" }

    func closing(takesReplies: Bool) -> String {
        "Este mensaje es automático; " + (takesReplies ? "puede responderlo." : "por favor no lo responda.")
    }

    func calendarTitle(_ booking: BookingOutcome) -> String {
        "Vuelo" + (booking.flightID.map { " \($0)" } ?? "") + to(booking)
    }

    func to(_ booking: BookingOutcome) -> String {
        guard let destination = booking.destination else { return "" }
        return (booking.origin.map { " de \($0)" } ?? "") + " a \(destination)"
    }

    func cause(_ outcome: BookingOutcome) -> String {
        let destination = outcome.destination ?? "ese destino"
        let details = (outcome.problems ?? []).compactMap { field($0.field) }
        return switch outcome.reason {
        case .invalidRequest where details.isEmpty:
            "La solicitud que recibimos tiene un error. Comuníquese con la tienda o agencia donde reservó."
        case .invalidRequest: "Estos datos faltan o no son válidos: " + details.joined(separator: ", ") + "."
        case .expired: "La solicitud venció antes de que pudiéramos atenderla."
        case .unknownDestination: "No volamos al destino pedido."
        case .unknownFlight: "El vuelo pedido no existe."
        case .wrongDestination: "El vuelo pedido no va a \(destination)."
        case .flightDeparted: "El vuelo pedido ya salió."
        case .flightCancelled: "El vuelo pedido fue cancelado."
        case .flightFull: "El vuelo pedido no tiene puestos libres."
        case .group: "No se pudo reservar para otra persona de su grupo, así que no se reservó para nadie."
        case .saleClosed: "El vuelo pedido no está a la venta."
        case .noPromotion: "La promoción no aplica a esta reserva."
        case .priceChanged: "El precio cambió antes de que pudiéramos reservar."
        case .alreadySeated, .holdUsed: "Este pasajero ya tiene una reserva en este vuelo."
        default: ""
        }
    }

    /// The words for a field that the passenger has filled in; nil for a field that only the shop knows.
    private func field(_ name: String) -> String? {
        switch name {
        case "passenger_name": "nombre del pasajero"
        case "passenger_age": "edad del pasajero"
        case "email": "correo electrónico"
        case "destination": "destino"
        case "has_pet": "mascota"
        case "has_promotion": "promoción"
        case "flight_id": "vuelo"
        case "phone": "teléfono"
        case "language": "idioma"
        default: nil
        }
    }

    func label(_ detail: Detail) -> String {
        switch detail {
        case .number: "Número de reserva"
        case .passenger: "Pasajero"
        case .origin: "Origen"
        case .destination: "Destino"
        case .fare: "Tarifa"
        case .discount: "Descuento"
        case .tax: "Impuestos"
        case .petTax: "Tasa por mascota"
        case .total: "Total"
        case .points: "Puntos de fidelidad"
        case .confirmedAt: "Fecha de la confirmación"
        case .rejectedAt: "Fecha del rechazo"
        case .cancelledAt: "Fecha de la cancelación"
        case .request: "Solicitud"
        case .replacedTotal: "Precio antes del cambio"
        case .difference: "Diferencia"
        case .formerPassenger: "Pasajero anterior"
        case .flight: "Vuelo"
        case .formerFlight: "Vuelo anterior"
        case .departure: "Salida"
        case .arrival: "Llegada"
        case .formerDeparture: "Salida anterior"
        }
    }

    func passenger(_ name: String, age: Int?) -> String {
        age.map { "\(name) (\($0) \($0 == 1 ? "año" : "años"))" } ?? name
    }

    func amount(_ minor: Int, _ currency: Currency) -> String {
        currency.write(minor, .spanish, isShort: minor.isMultiple(of: 100), minus: "−")
    }

    func time(_ time: WallTime) -> String {
        "\(LocalizedFormatter(language: .spanish).date(time.day)), \(hour(time)) (\(time.zone))"
    }

    func departure(_ time: WallTime, location: String?) -> String {
        let zone = location.map { ", hora de \($0)" } ?? ""
        return "\(LocalizedFormatter(language: .spanish).long(time.day)), \(hour(time))\(zone) (\(time.zone))"
    }

    private func hour(_ time: WallTime) -> String {
        "\(time.twelveHourMinute) \(time.isBeforeNoon ? "a. m." : "p. m.")"
    }
}
