import CarameloPostgres

extension PostgresConnection {
    /// Locks flights, so that no seat is sold twice.
    func lockSeats(on ids: [String]) throws(PostgresError) -> SeatInventory {
        SeatInventory(try lockFlights(Set(ids.map(StoredKey.init))))
    }

    /// Queues the update of the counts. If the commit follows, a flight on which seats were only freed is locked for no
    /// round trip at all.
    func store(_ seats: SeatInventory) {
        if seats.taken.isEmpty { return }
        let ids = PostgresBinding(.texts(seats.taken.map(\.key.text)))
        if !seats.taken.keys.allSatisfy(seats.flights.keys.contains) {
            enqueue("SELECT FROM flights WHERE flight_id = ANY(\(ids)::text[]) ORDER BY flight_id FOR UPDATE")
        }
        enqueue(
            """
            UPDATE flights f SET seats_taken = seats_taken + t.seats
            FROM unnest(\(ids)::text[], \(seats.taken.map(\.value))::int[]) AS t(flight_id, seats)
            WHERE f.flight_id = t.flight_id AND f.flight_id = ANY(\(ids)::text[])
            """)
    }
}
