/// Tracks in memory the seats that a transaction takes and frees.
struct SeatInventory {
    /// The flights before any seat was taken or freed.
    let flights: [StoredKey: SeatedFlight]
    /// The net number of seats taken on each flight, which is negative if more seats were freed. Seats can also be
    /// freed on a flight that is not among ``flights``.
    private(set) var taken: [StoredKey: Int] = [:]
    private var takenFromHolds: [StoredKey: Int] = [:]

    init(_ flights: [StoredKey: SeatedFlight] = [:]) { self.flights = flights }

    /// The flight with its current counts; `nil` if there is no such flight, or no id.
    subscript(id: String?) -> SeatedFlight? {
        guard let key = id.map(StoredKey.init), var flight = flights[key] else { return nil }
        flight.taken += taken[key] ?? 0
        flight.held -= takenFromHolds[key] ?? 0
        return flight
    }

    /// Takes a seat that a ``SeatDemand`` has found available.
    /// - Parameter id: `nil` for a booking without a flight.
    mutating func takeSeat(on id: String?, isHeld: Bool = false) { count(1, on: id, isHeld: isHeld) }

    /// Frees one seat.
    /// - Parameter isHeld: whether the seat returns to its hold.
    mutating func freeSeat(on id: String?, isHeld: Bool = false) { count(-1, on: id, isHeld: isHeld) }

    private mutating func count(_ seats: Int, on id: String?, isHeld: Bool) {
        guard let key = id.map(StoredKey.init) else { return }
        taken[key, default: 0] += seats
        if isHeld { takenFromHolds[key, default: 0] += seats }
    }
}
