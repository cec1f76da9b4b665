import CarameloContract
import CarameloPostgres

/// Reads the passengers for `unless_seated`. The caller holds the locks of the flights, so nobody else can take a seat
/// on them.
enum SeatedPassengerRows {
    /// Queues one lookup for all requests, or none if no request has `unless_seated`. It skips the requests themselves,
    /// which are inserted but not yet decided.
    /// - Parameter replaced: the numbers of the bookings that give up their seats for the requests.
    static func find(
        for requests: [Sale.Request], replacing replaced: [Int], on connection: isolated PostgresConnection
    )
        -> Queued<SeatedPassengers>
    {
        let compared = requests.filter { $0.comparedSeats != nil && $0.booking.status == .pending }
        if compared.isEmpty { return { SeatedPassengers() } }
        let flights = PostgresBinding(.texts(compared.map(\.booking.flightID)))
        let ages = compared.map { $0.booking.passengerAge ?? 0 }
        let lookup = connection.enqueue(
            """
            SELECT number, request_id, publisher, flight_id, passenger_name, passenger_age FROM bookings
            WHERE flight_id = ANY(\(flights)::text[]) AND status IN ('pending', 'confirmed')
                AND (flight_id, passenger_age::bigint) IN (
                    SELECT * FROM unnest(\(flights)::text[], \(ages)::bigint[]))
            """)
        let skipped = Set(requests.map(\.booking.number) + replaced)
        return { () throws(PostgresError) in
            var seated = SeatedPassengers(for: compared)
            for row in try connection.rows(of: lookup) where try !skipped.contains(row.int("number")) {
                var booking = Booking(
                    number: try row.int("number"), requestID: try row.string("request_id"), status: .confirmed)
                booking.publisher = try row.optionalString("publisher")
                booking.details.flightID = try row.optionalString("flight_id")
                booking.details.passengerName = try row.optionalString("passenger_name")
                booking.passengerAge = try row.optionalInt("passenger_age")
                seated.add(booking)
            }
            return seated
        }
    }
}
