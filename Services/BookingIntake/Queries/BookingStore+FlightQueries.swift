import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

extension BookingStore {
    /// A flight; `nil` if it is not scheduled.
    func flight(_ id: String) async throws -> SeatedFlight? { try await flights(where: "flight_id = \(id)").first }

    /// A page of flights, by departure.
    func flights(_ query: FlightsQuery, _ clock: LocalClock) async throws -> FlightList {
        // Each combination of filters is a statement of its own, so that its plan can use the matching index.
        var filter: PostgresStatement = "true"
        if let origin = query.origin { filter = "\(filter) AND origin = \(origin)" }
        if let destination = query.destination { filter = "\(filter) AND destination = \(destination)" }
        if let dates = query.days {
            var zone: String?
            if let origin = query.origin { zone = try await destination(origin)?.timeZone }
            let days = clock.ofPlace(in: zone).time(of: dates)
            filter = "\(filter) AND departs_at >= \(time: days.lowerBound) AND departs_at < \(time: days.upperBound)"
        }
        if let last = query.after.flatMap({ FlightCursor($0) }) {
            filter = "\(filter) AND (departs_at, flight_id) > (\(time: last.departsAt), \(last.flightID)::text)"
        }
        if let seats = query.seats {
            filter = """
                \(filter) AND departs_at > now() AND cancelled_at IS NULL AND (sale_ends_at <= now()) IS NOT TRUE
                    AND seats - seats_taken - \(SeatedFlight.heldSeats) >= \(seats)
                """
        }
        let found = try await flights(
            where: "\(filter) ORDER BY departs_at, flight_id LIMIT \(constant: Self.maxPageSize + 1)"
        ).map(\.reply)
        let page = Array(found.prefix(Page.count(of: found.prefix(Self.maxPageSize))))
        let next = page.count < found.count ? page.last.map { FlightCursor(after: $0).text } : nil
        return FlightList(flights: page, next: next)
    }

    private func flights(where condition: PostgresStatement) async throws -> [SeatedFlight] {
        try await run(SeatedFlight.select(where: condition)).map { try SeatedFlight($0) }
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
            SELECT request_id, number, passenger_name, passenger_age, email, has_pet, group_id, publisher, total_price,
                CASE WHEN erased_at IS NULL THEN phone END AS phone
            FROM bookings
            WHERE flight_id = \(query.flightID) AND \(query.lostSeat == true ? lost : seated) AND number > \(after)
            ORDER BY number LIMIT \(constant: Self.maxPageSize + 1)
            """)
        let found = try rows.map { row in
            var passenger = Passenger(
                requestID: try row.string("request_id"), bookingNumber: try row.int("number"),
                passengerName: try row.optionalString("passenger_name") ?? "",
                passengerAge: try row.int("passenger_age"), email: try row.optionalString("email") ?? "",
                hasPet: try row.bool("has_pet"), groupID: try row.optionalString("group_id"),
                publisher: try row.optionalString("publisher"))
            passenger.phone = try row.optionalString("phone")
            passenger.totalPrice = try row.optionalInt("total_price")
            return passenger
        }
        let page = Array(found.prefix(Page.count(of: found.prefix(Self.maxPageSize))))
        return PassengerList(
            passengers: page, next: page.count < found.count ? page.last.map { "\($0.bookingNumber)" } : nil)
    }
}
