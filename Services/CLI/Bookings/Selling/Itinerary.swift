import CarameloClient
import CarameloContract
import CarameloLanguages

/// The flights of a sale. They are checked before anything is sent, because the customer gets a mail about a rejection.
struct Itinerary {
    /// The flights, in the order of the options.
    let flights: [Flight]

    /// Refuses a `--destination` that none of the flights has. Case and accents are ignored.
    func check(destinations: [String]) throws(TripProblem) {
        for name in destinations where !flights.contains(where: { $0.destination.folded == name.folded }) {
            let routes = flights.map { "\($0.flightID) flies \($0.terms.route)" }.joined(separator: ", and ")
            throw TripProblem(code: .wrongDestination, message: "\(routes), not to \(name.shown). Nothing was sent.")
        }
    }

    /// Refuses a flight that can't sell this many seats now.
    func check(seats: Int) throws(TripProblem) {
        guard let flight = flights.first(where: { !$0.canSell(seats: seats) }) else { return }
        func message(_ state: String) -> String { "\(flight.flightID) \(state). Nothing was sent." }
        if flight.status == .cancelled { throw TripProblem(code: .flightCancelled, message: message("is cancelled")) }
        if flight.status == .departed { throw TripProblem(code: .flightDeparted, message: message("has departed")) }
        if flight.hasSaleEnded { throw TripProblem(reply: .failed(.saleClosed, message("is no longer on sale"))) }
        if flight.awaitsPrice { throw TripProblem(code: .saleClosed, message: message("has no price yet")) }
        throw TripProblem(code: .flightFull, message: message("has \(flight.availableSeats.counted("free seat"))"))
    }

    /// A warning for each flight that does not connect to the previous flight in time or place.
    var warnings: [String] {
        zip(flights, flights.dropFirst()).compactMap { earlier, later in
            if later.departsAt <= earlier.arrivesAt ?? earlier.departsAt {
                return "The flights are out of order: \(later.flightID) departs before \(earlier.flightID) arrives."
            }
            let origin = later.origin?.folded ?? earlier.destination.folded
            guard origin != earlier.destination.folded || later.destination == earlier.destination else { return nil }
            return "\(earlier.flightID) arrives in \(earlier.destination), "
                + "but \(later.flightID) flies \(later.terms.route)."
        }
    }
}

extension Broker {
    /// Fetches the flights, and waits up to the full timeout for each.
    /// - Returns: nil if a flight can't be looked up.
    /// - Throws: a ``TripProblem`` if a flight does not exist.
    func itinerary(of ids: [String]) async throws -> Itinerary? {
        var flights: [Flight] = []
        for id in ids {
            let result = try await withClient { client throws(ClientError) -> Result<Flight, QueryFailure> in
                let result = await queries(on: client).ask(FlightQuery(flightID: id))
                // A login that may not see flights may not sell either, and the error names the login that it needs.
                if case .failure(.unanswered(.refused(let reason))) = result { throw .refused(reason) }
                return result
            }
            switch result {
            case .success(let flight): flights.append(flight)
            case .failure(let problem) where problem.code == .notFound || problem.code == .invalidRequest:
                throw TripProblem.unknownFlight(id)
            case .failure: return nil
            }
        }
        return Itinerary(flights: flights)
    }
}
