import CarameloContract
import CarameloPostgres

/// Replaces the real type. It reads the free seats and takes them without a lock, so concurrent requests get the same
/// seat. The sleep makes that happen on slow machines too. The chaos command must notice.
struct LockedFlights {
    private var flights: [StoredKey: SeatedFlight] = [:]
    private var changed: Set<StoredKey> = []

    init(_ ids: [String], on connection: isolated PostgresConnection) throws(PostgresError) {
        if ids.isEmpty { return }
        for row in try connection.run(SeatedFlight.select(ids)) {
            flights[StoredKey(try row.string("flight_id"))] = try SeatedFlight(row)
        }
        try connection.run("SELECT pg_sleep(0.005 * \(ids.count)::int)")
    }

    subscript(id: String?) -> SeatedFlight? { id.flatMap { flights[StoredKey($0)] } }

    mutating func takeSeat(on id: String, to destination: String?) -> BookingOutcome.Reason? {
        if let reason = BookingStore.refusal(to: destination, self[id]) { return reason }
        flights[StoredKey(id)]?.free -= 1
        changed.insert(StoredKey(id))
        return nil
    }

    mutating func freeSeat(on id: String?) {
        guard let id else { return }
        flights[StoredKey(id)]?.free += 1
        changed.insert(StoredKey(id))
    }

    mutating func store(on connection: isolated PostgresConnection) throws(PostgresError) {
        for (id, flight) in flights where changed.contains(id) {
            let taken = max(0, flight.seats - flight.free)
            try connection.run("UPDATE flights SET seats_taken = least(seats, \(taken)) WHERE flight_id = \(id.text)")
        }
        changed = []
    }
}
