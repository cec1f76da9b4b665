import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

extension BookingStore {
    /// A flight; `nil` if it is not scheduled.
    func flight(_ id: String) async throws -> Flight? { try await flights(where: "flight_id = \(id)").first }

    /// A page of flights, by departure.
    func flights(_ query: FlightsQuery, _ clock: LocalClock) async throws -> FlightList {
        let days = query.days.map { clock.time(of: $0) }
        let destination = PostgresBinding(.text(query.destination))
        let start = PostgresBinding(.time(days?.lowerBound))
        let cursor = query.after.flatMap { FlightCursor($0) }
        let lastDeparture = PostgresBinding(.time(cursor?.departsAt))
        let lastID = cursor?.flightID
        let found = try await flights(
            where: """
                (\(destination)::text IS NULL OR destination = \(destination))
                    AND (\(start)::bigint IS NULL OR departs_at >= to_timestamp(\(start)::bigint / 1000.0)
                        AND departs_at < \(time: days?.upperBound))
                    AND (\(lastDeparture)::bigint IS NULL
                        OR (departs_at, flight_id) > (to_timestamp(\(lastDeparture)::bigint / 1000.0), \(lastID)::text))
                ORDER BY departs_at, flight_id LIMIT \(constant: Self.maxPageSize + 1)
                """)
        let page = Array(found.prefix(Page.count(of: found.prefix(Self.maxPageSize))))
        let next = page.count < found.count ? page.last.map { FlightCursor(after: $0).text } : nil
        return FlightList(flights: page, next: next)
    }

    private func flights(where condition: PostgresStatement) async throws -> [Flight] {
        let rows = try await run(
            """
            SELECT flight_id, destination, (extract(epoch FROM departs_at) * 1000)::bigint AS departs_ms, seats,
                seats_taken, cancelled_at IS NOT NULL AS is_cancelled, departs_at <= now() AS has_departed
            FROM flights WHERE \(condition)
            """)
        return try rows.map { row in
            let isCancelled = try row.bool("is_cancelled")
            let hasDeparted = try row.bool("has_departed")
            return Flight(
                flightID: try row.string("flight_id"), destination: try row.string("destination"),
                departsAt: try row.time("departs_ms"), seats: try row.int("seats"),
                seatsTaken: try row.int("seats_taken"),
                status: isCancelled ? .cancelled : hasDeparted ? .departed : .scheduled)
        }
    }

    /// A page of the passengers who have a seat on a flight, or have lost one; `nil` if it is not scheduled.
    func passengers(_ query: PassengersQuery) async throws -> PassengerList? {
        if try await flight(query.flightID) == nil { return nil }
        let after = query.after.flatMap { Int($0) } ?? 0
        // A request that came after the cancellation was rejected as it was stored, and never had a seat.
        let lost: PostgresStatement =
            "reason = 'flight_cancelled' AND (status = 'cancelled' OR settled_at <> accepted_at)"
        let seated: PostgresStatement = "status IN ('pending', 'confirmed')"
        let rows = try await run(
            """
            SELECT request_id, number, passenger_name, passenger_age, email, has_pet, group_id, publisher FROM bookings
            WHERE flight_id = \(query.flightID) AND \(query.lostSeat == true ? lost : seated) AND number > \(after)
            ORDER BY number LIMIT \(constant: Self.maxPageSize + 1)
            """)
        let found = try rows.map { row in
            Passenger(
                requestID: try row.string("request_id"), bookingNumber: try row.int("number"),
                passengerName: try row.optionalString("passenger_name") ?? "",
                passengerAge: try row.int("passenger_age"), email: try row.optionalString("email") ?? "",
                hasPet: try row.bool("has_pet"), groupID: try row.optionalString("group_id"),
                publisher: try row.optionalString("publisher"))
        }
        let page = Array(found.prefix(Page.count(of: found.prefix(Self.maxPageSize))))
        return PassengerList(
            passengers: page, next: page.count < found.count ? page.last.map { "\($0.bookingNumber)" } : nil)
    }
}
