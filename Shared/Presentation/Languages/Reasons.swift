import CarameloContract

extension BookingOutcome.Reason {
    /// Why a booking was rejected, as the end of a sentence. Mails to customers have fuller words.
    package var phrase: Phrase {
        switch self {
        case .invalidRequest: Phrase("the request is invalid", "la solicitud no es válida")
        case .expired: Phrase("the request came too late", "la solicitud llegó tarde")
        case .unknownDestination: Phrase("there is no such destination", "ese destino no existe")
        case .unknownFlight: Phrase("there is no such flight", "ese vuelo no existe")
        case .wrongDestination: Phrase("the flight has another destination", "el vuelo va a otro lugar")
        case .flightDeparted: Phrase("the flight has departed", "el vuelo ya salió")
        case .flightCancelled: Phrase("the flight was cancelled", "el vuelo fue cancelado")
        case .flightFull: Phrase("the flight is full", "el vuelo está lleno")
        case .group: Phrase("another passenger of the group can't be booked", "otra persona del grupo no tiene puesto")
        }
    }
}

extension Phrase {
    /// The words for a reason or refusal as it is on the wire. A reason of a later release is shown unchanged.
    package init(reason: String) {
        switch SaleRefusal(rawValue: reason) {
        case .wrongOrigin: self = Phrase("the flight has another origin", "el vuelo sale de otro lugar")
        case .saleClosed: self = Phrase("the sale for the flight has ended", "la venta del vuelo ya cerró")
        case .priceChanged: self = Phrase("the price has changed", "el precio cambió")
        case .tooManyHolds: self = Phrase("too many seats are held", "hay demasiados puestos apartados")
        case nil where reason == BookingOutcome.exchangedReason:
            self = Phrase("it was exchanged for a new booking", "se cambió por una reserva nueva")
        case .unknownFlight, .flightCancelled, .wrongDestination, .flightDeparted, .flightFull, nil:
            self = BookingOutcome.Reason(rawValue: reason)?.phrase ?? Phrase(reason, reason)
        }
    }
}
