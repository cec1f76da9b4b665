import CarameloContract
import CarameloLanguages
import CarameloWebPages

/// The texts about a flight's status.
extension Pages {
    /// The departure and the seats, in sentences.
    func summary(of flight: Flight, _ context: RequestContext) -> String {
        let departure = times(of: flight, context).short(flight.departsAt, at: .origin)
        let seats = context.formatter.count(flight.seats)
        switch flight.status {
        case .cancelled:
            return context.localized(
                "This flight is cancelled. It was to depart at \(departure).",
                "Este vuelo está cancelado. Iba a salir el \(departure).")
        case .departed:
            let taken = context.formatter.count(flight.seatsTaken)
            return context.localized(
                "Departed at \(departure), with \(taken) of \(seats) seats taken.",
                "Salió el \(departure), con \(taken) de \(seats) puestos ocupados.")
        default:
            let free = context.formatter.count(flight.availableSeats)
            let sale = flight.hasSaleEnded ? context.localized(" The sale has ended.", " La venta ya cerró.") : ""
            return context.localized(
                "Departs at \(departure). \(free) of \(seats) seats are free.\(sale)",
                "Sale el \(departure). Quedan \(free) de \(seats) puestos.\(sale)")
        }
    }

    /// The note that explains who is on the passenger list of a cancelled flight.
    func lostSeatsNote(_ context: RequestContext) -> String {
        context.localized(
            "Their bookings were cancelled with the flight. Those who were moved or rebooked are on the list of their new flight.",
            "Sus reservas se cancelaron con el vuelo. Quienes pasaron a otro vuelo están en la lista de ese vuelo.")
    }

    /// The text for an empty passenger list.
    func noPassengers(on flight: Flight, _ context: RequestContext) -> String {
        switch flight.status {
        case .cancelled:
            context.localized(
                "No passenger is left without a seat.", "Ningún pasajero queda sin puesto.")
        case .departed: context.localized("This flight has no passengers.", "No tiene pasajeros.")
        default: context.localized("Nobody has a seat yet.", "Todavía nadie tiene puesto.")
        }
    }
}
