import CarameloClient
import CarameloContract

extension QueryClient {
    /// Every exchange lengthens a trip, so a page must limit what it reads.
    private static let maxTripPages = 5

    /// The trip of a booking. `next` is set if later bookings are missing; the result is nil if a query has failed.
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
