import CarameloContract

extension BookingOutcome.Reason {
    /// The reason as the end of a sentence. An unknown reason from a later release is shown unchanged. Mails to
    /// customers use longer texts.
    package var phrase: LocalizedText {
        switch self {
        case .invalidRequest: LocalizedText("the request is invalid", "la solicitud no es válida")
        case .expired: LocalizedText("the request came too late", "la solicitud llegó tarde")
        case .unknownDestination: LocalizedText("there is no such destination", "ese destino no existe")
        case .unknownFlight: LocalizedText("there is no such flight", "ese vuelo no existe")
        case .wrongDestination: LocalizedText("the flight has another destination", "el vuelo va a otro lugar")
        case .flightDeparted: LocalizedText("the flight has departed", "el vuelo ya salió")
        case .flightCancelled: LocalizedText("the flight was cancelled", "el vuelo fue cancelado")
        case .flightFull: LocalizedText("the flight is full", "el vuelo está lleno")
        case .group:
            LocalizedText("another passenger of the group can't be booked", "otra persona del grupo no tiene puesto")
        case .alreadySeated:
            LocalizedText("the passenger already has a seat on the flight", "el pasajero ya tiene puesto en el vuelo")
        case .holdUsed:
            LocalizedText("the passenger has already used the hold", "el pasajero ya usó el puesto apartado")
        case .saleClosed: LocalizedText("the flight is not on sale", "el vuelo no está en venta")
        case .noPromotion: LocalizedText("there is no promotion for this sale", "no hay promoción para esta venta")
        case .priceChanged: LocalizedText("the price has changed", "el precio cambió")
        case .exchanged: LocalizedText("it was exchanged for a new booking", "se cambió por una reserva nueva")
        default: LocalizedText(rawValue, rawValue)
        }
    }
}
