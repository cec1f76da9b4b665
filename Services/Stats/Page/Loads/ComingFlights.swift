import CarameloContract
import CarameloLanguages

/// The emptiest and the fullest of the flights that are still on sale. Only a flight that is at least half
/// full can be among the fullest, and only another flight among the emptiest.
struct ComingFlights {
    private static let listLength = 6

    /// The number of flights on sale.
    let count: Int
    /// Among equally empty flights, the next to depart is first, because it has the least time left to fill.
    let emptiest: [Flight]
    /// Among equally full flights, the last to depart is first, because it has sold fastest.
    let fullest: [Flight]

    init(_ flights: [Flight]) {
        func rank(_ flight: Flight) -> (Double, Timestamp, String) {
            (Double(flight.seatsTaken) / Double(flight.seats), flight.departsAt, flight.flightID)
        }
        let ranked = flights.filter { $0.status == .scheduled && !$0.hasSaleEnded && $0.seats > 0 }
            .sorted { rank($0) < rank($1) }
        count = ranked.count
        emptiest = Array(ranked.filter { !$0.isHalfFull }.prefix(Self.listLength))
        fullest = ranked.filter(\.isHalfFull).suffix(Self.listLength).reversed()
    }
}

extension Flight {
    fileprivate var isHalfFull: Bool { 2 * seatsTaken >= seats }
}
