import CarameloClient
import CarameloContract

extension QueryClient {
    /// The passengers of all pages; nil if a page is missing, because a partial list would look complete.
    package func passengers(_ query: PassengersQuery) async -> [Passenger]? {
        var query = query
        var passengers: [Passenger] = []
        repeat {
            guard let page = await read(query) else { return nil }
            passengers += page.passengers
            query.after = page.next
        } while query.after != nil
        return passengers
    }

    /// The passengers of a flight who can no longer take their flights in the booked order. For a cancelled flight,
    /// this includes passengers who were moved to other flights.
    package func passengersOutOfOrder(of flightID: String) async -> [Passenger]? {
        var query = PassengersQuery(flightID: flightID)
        query.outOfOrder = true
        // Releases up to 1.0 ignore the filter.
        return await passengers(query)?.filter { $0.outOfOrder != nil }
    }
}
