import CarameloContract

extension Spanish: TripWording {
    var quoteAnyNumber: String { "Si tiene alguna pregunta, indique uno de los números de reserva." }

    func subject(_ headline: Headline, _ first: BookingOutcome, others: Int) -> String {
        let state =
            switch headline {
            case .confirmed: "confirmadas"
            case .confirmedOnOtherFlight: "confirmadas, con cambio de vuelo"
            case .rejected: "rechazadas"
            case .cancelled: "canceladas"
            case .changed: "modificadas"
            case .flightCancelled, .otherFlight, .otherDeparture: state(headline)
            }
        return "\(booking(first.bookingNumber))\(to(first)) y \(others) más: \(state)"
    }

    func sentence(_ notice: Notice, _ first: BookingOutcome, count: Int) -> String? {
        let to = to(first)
        let flight = first.flightID.map { " \($0)" } ?? ""
        return switch notice {
        case .confirmed: "Sus \(count) reservas están confirmadas."
        case .rejected: "No pudimos confirmar sus \(count) reservas. \(cause(first))"
        case .cancelled: "Sus \(count) reservas\(to) quedan canceladas, y los puntos de sus precios se anulan."
        case .seatLost:
            "Lo sentimos: tuvimos que cancelar su vuelo\(flight)\(to) y no pudimos darles puestos en otro. "
                + "Sus \(count) reservas de ese vuelo quedan canceladas."
        case .rebooked:
            "Lo sentimos: tuvimos que cancelar su vuelo\(to). Pasamos sus \(count) reservas al vuelo\(flight), "
                + "al mismo precio."
        case .otherFlight: "Sus \(count) reservas\(to) pasaron a otro vuelo:\(flight). Los precios siguen iguales."
        case .otherDeparture: "Su vuelo\(flight)\(to) sale a otra hora. Sus puestos se mantienen."
        case .changed: "Sus \(count) reservas quedaron modificadas. Los precios siguen iguales."
        case .exchanged: "Su viaje quedó modificado: sus \(count) nuevas reservas están confirmadas."
        case .replaced: "Sus \(count) reservas anteriores fueron reemplazadas y ya no son válidas."
        case .addressCorrected: "Desde ahora, los mensajes sobre estas reservas llegan a esta dirección."
        case .resent: "Le reenviamos este mensaje porque nos lo pidieron. Muestra el viaje como está ahora."
        case .followUp: "Su viaje cambió mientras le enviábamos el mensaje anterior. Este lo reemplaza."
        case .welcome, .refund, .alternatives, .nothingLeft: nil
        }
    }

    func heading(_ heading: TripHeading) -> String {
        switch heading {
        case .new: "Nuevo"
        case .replaced: "Reemplazado"
        case .cancelled: "Cancelado"
        case .cancelledSeats: "Cancelado solo para estos pasajeros"
        case .rejected: "Sin reservar"
        case .stillBooked: "Sigue reservado"
        case .price: "Precio de todas las reservas"
        case .newPrice: "Nuevo precio"
        case .cancelledPrice: "Precio de las reservas canceladas"
        }
    }

    func warning(outOfOrder conflicts: [FlightConflict]) -> String {
        let list = conflicts.map { "el vuelo \($0.later) sale antes de que llegue el vuelo \($0.earlier)" }
        return "Sus vuelos no son compatibles: \(list.joined(separator: "; ")). "
            + "Comuníquese con nosotros para cambiar uno de estos vuelos."
    }

    var withPet: String { "con mascota" }

    func flight(_ booking: BookingOutcome, departing: String?) -> String {
        (booking.flightID.map { "vuelo \($0)" } ?? "viaje") + to(booking) + (departing.map { " del \($0)" } ?? "")
    }

    func move(of passengers: String, from former: String, to flight: String) -> String {
        "Para \(passengers), el \(flight) reemplaza al \(former)."
    }

    func pet(of passengers: String, isAdded: Bool, on flight: String) -> String {
        "\(isAdded ? "Agregamos" : "Retiramos") la mascota de \(passengers) en el \(flight)."
    }

    func newNumbers(_ numbers: [(old: Int, new: Int)]) -> String {
        let list = numbers.map { "\($0.new) en lugar de \($0.old)" }.joined(separator: ", ")
        return "\(numbers.count == 1 ? "Su número de reserva es" : "Sus números de reserva son") ahora \(list)."
    }
}
