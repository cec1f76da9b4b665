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

    /// The passengers who have a seat but must be called, in booking order: their flights are out of order, or a mail
    /// about a change has not reached them. For a cancelled flight, these are among the passengers who were moved.
    package func seatedPassengersToCall(of flightID: String) async -> [Passenger]? {
        var (outOfOrder, unreached) = (PassengersQuery(flightID: flightID), PassengersQuery(flightID: flightID))
        outOfOrder.outOfOrder = true
        unreached.mailFailed = true
        guard let first = await passengers(outOfOrder), let second = await passengers(unreached) else { return nil }
        return Dictionary((first + second).map { ($0.bookingNumber, $0) }) { first, _ in first }.values
            .sorted { $0.bookingNumber < $1.bookingNumber }
    }
}
