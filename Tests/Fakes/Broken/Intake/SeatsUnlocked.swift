import CarameloContract
import CarameloPostgres

/// Replaces the real functions, with two defects that the chaos command must notice:
/// - It takes seats without a lock, so concurrent requests get the same seat. The sleep makes that happen on slow
///   machines too.
/// - It ignores holds, so held seats are sold to other customers, and a request doesn't get its held fare.
extension PostgresConnection {
    func lockSeats(on ids: [String]) -> Queued<SeatInventory> {
        { () throws(PostgresError) in try self.readSeats(on: ids) }
    }

    private func readSeats(on ids: [String]) throws(PostgresError) -> SeatInventory {
        if ids.isEmpty { return SeatInventory() }
        var flights: [StoredKey: SeatedFlight] = [:]
        for row in try run(SeatedFlight.select(where: "flight_id = ANY(\(ids)::text[])", held: "0")) {
            flights[StoredKey(try row.string("flight_id"))] = try SeatedFlight(row)
        }
        try run("SELECT pg_sleep(0.005 * \(ids.count)::int)")
        return SeatInventory(flights)
    }

    func store(_ seats: SeatInventory) {
        for (id, count) in seats.taken {
            let taken: PostgresStatement = "coalesce(\(seats[id.text]?.taken)::int, seats_taken + \(count))"
            enqueue("UPDATE flights SET seats_taken = least(seats, greatest(0, \(taken))) WHERE flight_id = \(id.text)")
        }
    }
}
