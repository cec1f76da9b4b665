import CarameloContract
import CarameloPostgres

/// Replaces the real type, with two defects that the chaos command must notice:
/// - It takes seats without a lock, so concurrent requests get the same seat. The sleep makes that happen on slow
///   machines too.
/// - It ignores holds, so held seats are sold to other customers, and a request doesn't get its held fare.
struct LockedFlights {
    private var flights: [StoredKey: SeatedFlight] = [:]
    private var changed: [StoredKey: Int] = [:]

    init(_ ids: [String], on connection: isolated PostgresConnection) throws(PostgresError) {
        if ids.isEmpty { return }
        for row in try connection.run(SeatedFlight.select(where: "flight_id = ANY(\(ids)::text[])", held: "0")) {
            flights[StoredKey(try row.string("flight_id"))] = try SeatedFlight(row)
        }
        try connection.run("SELECT pg_sleep(0.005 * \(ids.count)::int)")
    }

    subscript(id: String?) -> SeatedFlight? { id.flatMap { flights[StoredKey($0)] } }

    mutating func takeSeat(on id: String?, isHeld: Bool = false) { count(1, on: id) }

    mutating func freeSeat(on id: String?, isHeld: Bool = false) { count(-1, on: id) }

    mutating func store(on connection: isolated PostgresConnection) {
        for (id, seats) in changed {
            let taken: PostgresStatement = "coalesce(\(flights[id]?.taken)::int, seats_taken + \(seats))"
            connection.enqueue(
                "UPDATE flights SET seats_taken = least(seats, greatest(0, \(taken))) WHERE flight_id = \(id.text)")
        }
        changed = [:]
    }

    private mutating func count(_ seats: Int, on id: String?) {
        guard let id else { return }
        flights[StoredKey(id)]?.taken += seats
        changed[StoredKey(id), default: 0] += seats
    }
}
