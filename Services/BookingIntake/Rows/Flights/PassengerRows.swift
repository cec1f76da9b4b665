import CarameloPostgres

/// Locks and reads the bookings that have a seat on a flight.
enum PassengerRows {
    /// Locks the bookings with a seat on a flight, then their customers, then the flight and any other flights.
    /// - Returns: the bookings in the order of their numbers, and the flights that exist.
    static func lock(flight id: StoredKey, and others: [StoredKey], on connection: isolated PostgresConnection)
        throws(PostgresError) -> (seated: [StoredBooking], flights: [StoredKey: SeatedFlight])
    {
        try connection.execute(script: "SAVEPOINT unlocked")
        while true {
            _ = try seated(in: id, lock: "FOR UPDATE", on: connection)
            let flights = try FlightRows.lock(Set([id] + others), on: connection)()
            // More bookings may have received a seat meanwhile. A transaction that has locked such a booking may be
            // waiting for the flight, so waiting for that booking would deadlock. If any row is skipped, all locks are
            // released and acquired again.
            let locked = try seated(in: id, lock: "FOR UPDATE SKIP LOCKED", on: connection)
            if try locked.rowCount == seated(in: id, lock: "", on: connection).rowCount {
                return (locked.bookings, flights)
            }
            try connection.execute(script: "ROLLBACK TO SAVEPOINT unlocked")
        }
    }

    /// The bookings with a seat on a flight, in the order of their numbers.
    static func select(of flight: StoredKey, lock: PostgresStatement = "", on connection: isolated PostgresConnection)
        throws(PostgresError) -> [StoredBooking]
    {
        try BookingRows.select(
            where: "flight_id = \(flight.text) AND status IN ('pending', 'confirmed') ORDER BY number \(lock)",
            on: connection)
    }

    /// The bookings that determine which of the alternative flights suit the passengers.
    static func surroundings(
        of passengers: [Booking], movingTo alternatives: [String], on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Rebooking.Surroundings {
        var surroundings = Rebooking.Surroundings()
        if alternatives.isEmpty { return surroundings }
        let groupIDs = Array(Set(passengers.compactMap(\.groupID)))
        surroundings.groups = try GroupRows.members(ofGroups: groupIDs, on: connection).mapValues { $0.map(\.booking) }
        for id in alternatives { surroundings.seated += try select(of: StoredKey(id), on: connection).map(\.booking) }
        return surroundings
    }

    /// Selects the flight's passengers and their customers with a locking clause.
    /// - Returns: the bookings, and the total number of booking and customer rows.
    private static func seated(
        in flight: StoredKey, lock: PostgresStatement, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> (bookings: [StoredBooking], rowCount: Int) {
        let seated = try select(of: flight, lock: lock, on: connection)
        let customers = try connection.run(
            "SELECT 1 FROM customers WHERE email = ANY(\(seated.map(\.customer))::text[]) ORDER BY email \(lock)")
        return (seated, seated.count + customers.count)
    }
}
