import CarameloClient
import CarameloContract

extension QueryClient {
    /// Every exchange adds bookings to a trip, so the number of replies that are read must be limited.
    private static let maxTripPages = 5

    /// Reads the trip of a booking. `next` is set if later bookings are missing. Returns nil if a query fails.
    func trip(of requestID: String) async -> TripBookings? {
        var query = TripQuery(requestID: requestID)
        var trip: TripBookings?
        for _ in 0..<Self.maxTripPages {
            guard let page = await read(query) else { return nil }
            trip = page.following(trip?.bookings ?? [])
            guard let next = page.next else { break }
            query.after = next
        }
        return trip
    }
}
