import CarameloChecking
import CarameloContract
import CarameloRandom

/// The flights that the customers of `browse` search and book: three routes with two flights a day, for 60 days.
///
/// The flights are numbered by departure, and the routes alternate. No flight sells out, so the correct reply to a
/// search does not depend on the checkouts.
struct Timetable: Sendable {
    static let size = days * flightsPerDay

    private static let days = 60
    /// One route for each of ``NumberedRequests/destinationsWithFlights``.
    private static let routes = 3
    /// The departures in minutes after midnight UTC. They are on the same date in all zones from UTC-10 to UTC+13.
    private static let departures = [10 * 60 + 15, 10 * 60 + 45]
    private static let flightsPerDay = routes * departures.count
    private static let firstDay = Day(of: .now).advanced(by: 40)
    private static let idKey = Array(#""flight_id":""#.utf8)

    let flights: [FlightSchedule]
    private let origin: String
    /// The flights' ids as they appear in a reply, with the closing quote.
    private let ids: [[UInt8]]

    /// Assigns an origin and times to ``size`` flights.
    /// - Parameter origin: a name that no other timetable uses.
    init(_ flights: [FlightSchedule], from origin: String) {
        let midnight = Timestamp(milliseconds: Int64(Self.firstDay.daysSince1970) * 86_400_000)
        self.flights = flights.enumerated().map { index, flight in
            let (day, slot) = index.quotientAndRemainder(dividingBy: Self.flightsPerDay)
            var flight = flight
            flight.origin = .set(origin)
            let departure = midnight.advanced(bySeconds: day * 86_400 + Self.departures[slot / Self.routes] * 60)
            flight.departsAt = departure
            flight.arrivesAt = .set(departure.advanced(bySeconds: 90 * 60))
            return flight
        }
        self.origin = origin
        ids = flights.map { Array("\($0.flightID)\"".utf8) }
    }

    /// The search with this number.
    func query(_ number: Int) -> FlightsQuery {
        let (route, days, seats) = Self.search(number)
        var query = FlightsQuery(
            destination: flights[route].destination,
            days: Self.firstDay.advanced(by: days.lowerBound)...Self.firstDay.advanced(by: days.upperBound - 1))
        query.origin = origin
        query.seats = seats
        return query
    }

    /// Whether a reply lists exactly the matching flights, in order. Decoding the reply would take CPU time from the
    /// measured services.
    func isCorrect(_ reply: [UInt8], forSearch number: Int) -> Bool {
        let (route, days, _) = Self.search(number)
        let first = days.lowerBound * Self.flightsPerDay + route
        var position = 0
        for flight in stride(from: first, to: days.upperBound * Self.flightsPerDay, by: Self.routes) {
            guard let start = reply.index(following: Self.idKey, from: position),
                reply[start...].starts(with: ids[flight])
            else { return false }
            position = start
        }
        return reply.index(following: Self.idKey, from: position) == nil
    }

    /// Of every 50 searches, 40 cover a day, 8 a week and 2 a month. The route, the dates and the seats are random.
    private static func search(_ number: Int) -> (route: Int, days: Range<Int>, seats: Int) {
        var random = SeededGenerator(seed: UInt64(number))
        let length = number.isMultiple(of: 25) ? 30 : number.isMultiple(of: 5) ? 7 : 1
        let first = random.number(0...days - length)
        return (random.number(0...routes - 1), first..<first + length, random.number(1...4))
    }
}
