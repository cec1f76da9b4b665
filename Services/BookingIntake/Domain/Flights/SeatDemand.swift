import CarameloContract

/// What a request, quote, hold or move needs from a flight.
struct SeatDemand {
    /// Nil for any destination.
    var destination: String?
    /// Nil for any origin.
    var origin: String?
    var seats = 1
    /// Whether the seats come from a valid hold.
    var isHeld = false
    /// The airline can move passengers onto a flight after its sale has ended.
    var isByAirline = false

    /// The first reason, in the contract's order, why the flight can't meet the demand.
    func refusal(by flight: SeatedFlight?) -> SaleRefusal? {
        guard let flight else { return .unknownFlight }
        if flight.isCancelled { return .flightCancelled }
        if let destination, destination != flight.stored.destination { return .wrongDestination }
        if let origin, let actual = flight.stored.origin, origin != actual { return .wrongOrigin }
        if flight.hasDeparted { return .flightDeparted }
        if flight.isSaleClosed, !isHeld, !isByAirline { return .saleClosed }
        // If the database's clock is set back, an expired hold is valid again, although its seats may have been sold.
        let available = isHeld ? flight.stored.seats - flight.taken : flight.free
        return available >= seats ? nil : .flightFull
    }
}
