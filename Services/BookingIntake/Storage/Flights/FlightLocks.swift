import CarameloContract
import CarameloPostgres

extension PostgresConnection {
    /// Locks flights in the order of their ids, and counts their held seats.
    /// - Returns: the flights that exist.
    func lockFlights(_ ids: Set<StoredKey>) throws(PostgresError) -> [StoredKey: SeatedFlight] {
        var flights: [StoredKey: SeatedFlight] = [:]
        if ids.isEmpty { return flights }
        let condition: PostgresStatement = "flight_id = ANY(\(ids.map(\.text))::text[]) ORDER BY flight_id FOR UPDATE"
        var withHolds: [String] = []
        for row in try run(SeatedFlight.select(where: condition, held: "0")) {
            let flight = try SeatedFlight(row)
            flights[StoredKey(flight.stored.flightID)] = flight
            if try row.bool("has_holds") { withHolds.append(flight.stored.flightID) }
        }
        if withHolds.isEmpty { return flights }
        // The holds are counted in a second statement, whose snapshot and time are taken after the locks were acquired.
        // Otherwise the count could miss a new hold, or include a hold that the previous transaction treated as expired
        // and whose seats it has sold.
        let now: PostgresStatement = "date_trunc('milliseconds', statement_timestamp())"
        let rows = try run(
            """
            SELECT flight_id, seats_held_on(flight_id, \(now)) AS held, \(milliseconds: now) AS now_ms
            FROM unnest(\(withHolds)::text[]) AS flight_id
            """)
        for row in rows {
            let id = StoredKey(try row.string("flight_id"))
            flights[id]?.held = try row.int("held")
            flights[id]?.heldAt = try row.time("now_ms")
        }
        return flights
    }
}
