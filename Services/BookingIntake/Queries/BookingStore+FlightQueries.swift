import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension BookingStore {
    /// The scheduled flights among `ids`, by id.
    func flights(_ ids: [String]) async throws -> [String: SeatedFlight] {
        if ids.isEmpty { return [:] }
        let rows = try await run(SeatedFlight.select(where: "flight_id = ANY(\(ids)::text[])"))
        return Dictionary(try rows.map { try SeatedFlight($0) }.map { ($0.stored.flightID, $0) }) { first, _ in first }
    }

    /// A page of the passengers who have a seat on a flight, or have lost one; `nil` if it is not scheduled.
    func passengers(_ query: PassengersQuery) async throws -> PassengerList? {
        if try await flights([query.flightID]).isEmpty { return nil }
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
