import CarameloContract

/// The times of the flights of a query's rows, and of the flights on which the rows' addresses have seats.
struct AlikeFlights {
    private var legs: [String: TripLeg] = [:]
    /// The flights with such seats that overlap in time with the flight of a row.
    private(set) var overlapping: Set<String> = []

    init(ofRows requested: [TripLeg] = [], booked: [TripLeg] = []) {
        for leg in requested + booked { legs[leg.flightID] = leg }
        for leg in booked where requested.contains(where: leg.overlaps) { overlapping.insert(leg.flightID) }
    }

    func leg(of ticket: Ticket) -> TripLeg? { ticket.flight.flatMap { legs[$0] } }
}
