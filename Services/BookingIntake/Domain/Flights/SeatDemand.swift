import CarameloContract

/// The conditions that a flight must meet for a request, quote, hold or change of flight.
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

    /// The reason why the flight cannot meet the demand, or nil. The contract defines the order of the checks.
    func refusal(by flight: SeatedFlight?) -> CommandReply.Code? {
        guard let flight else { return .unknownFlight }
        if flight.isCancelled { return .flightCancelled }
        if let destination, destination != flight.stored.destination { return .wrongDestination }
        if let origin, let actual = flight.stored.origin, origin != actual { return .wrongOrigin }
        if flight.hasDeparted { return .flightDeparted }
        if flight.isSaleClosed || flight.isUnpriced, !isHeld, !isByAirline { return .saleClosed }
        // A held seat is checked too. If the database's clock is set back, an expired hold becomes valid again,
        // although its seats may have been sold.
        let available = isHeld ? flight.stored.seats - flight.taken : flight.free
        return available >= seats ? nil : .flightFull
    }
}

extension CommandReply {
    /// The refusal of a command that names this flight.
    static func failed(_ code: Code, about flightID: String) -> CommandReply { .failed(code, "\(flightID): \(code)") }
}
