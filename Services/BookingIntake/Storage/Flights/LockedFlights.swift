import CarameloContract
import CarameloPostgres

/// Flights that a transaction has locked, so that no seat is sold twice. It counts the seats that are taken and freed,
/// and stores the sums with one statement.
struct LockedFlights {
    private var flights: [StoredKey: SeatedFlight]
    /// The seats that were taken since the last ``store(on:)``, less those that were freed.
    private var taken: [StoredKey: Int] = [:]

    init(_ ids: [String], on connection: isolated PostgresConnection) throws(PostgresError) {
        flights = try connection.lockFlights(Set(ids.map(StoredKey.init)))
    }

    /// `nil` if there is no such flight, or no id.
    subscript(id: String?) -> SeatedFlight? { id.flatMap { flights[StoredKey($0)] } }

    /// Takes a seat that a ``SeatDemand`` has found available.
    /// - Parameter id: `nil` for a booking without a flight.
    mutating func takeSeat(on id: String?, isHeld: Bool = false) {
        if let id { count(1, on: StoredKey(id), isHeld: isHeld) }
    }

    /// - Parameter isHeld: whether the seat returns to its hold.
    mutating func freeSeat(on id: String?, isHeld: Bool = false) {
        if let id { count(-1, on: StoredKey(id), isHeld: isHeld) }
    }

    /// Queues the update. A seat can be freed on a flight that is not locked yet. If the commit follows, such a flight
    /// is locked for no round trip at all.
    mutating func store(on connection: isolated PostgresConnection) {
        if taken.isEmpty { return }
        let ids = PostgresBinding(.texts(taken.map(\.key.text)))
        if !taken.keys.allSatisfy(flights.keys.contains) {
            connection.enqueue(
                "SELECT FROM flights WHERE flight_id = ANY(\(ids)::text[]) ORDER BY flight_id FOR UPDATE")
        }
        connection.enqueue(
            """
            UPDATE flights f SET seats_taken = seats_taken + t.seats
            FROM unnest(\(ids)::text[], \(taken.map(\.value))::int[]) AS t(flight_id, seats)
            WHERE f.flight_id = t.flight_id AND f.flight_id = ANY(\(ids)::text[])
            """)
        taken = [:]
    }

    private mutating func count(_ seats: Int, on id: StoredKey, isHeld: Bool) {
        flights[id]?.taken += seats
        if isHeld { flights[id]?.held -= seats }
        taken[id, default: 0] += seats
    }
}
