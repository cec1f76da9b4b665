import CarameloClient
import CarameloContract
import CarameloTime

/// Warns about the effect of changing an airport's time zone. Flights are stored in UTC, so a new zone changes the
/// local times of existing flights.
struct ZoneChange {
    private static let searchedDays = 100 * 365

    let airport: String
    let clock: LocalClock

    /// Returns a warning with two examples: the next departure and the next arrival whose local time changes.
    func warnings(_ queries: QueryClient) async -> [String] {
        await queries.fetchInstallation()
        guard Installation.current.isKnown, let changes = try? await examples(queries) else {
            return [ConfirmationPrompt.warning(aboutFailedLookupOf: "The flights of \(airport)")]
        }
        if changes.isEmpty { return [] }
        return [
            "The zone changes the local times of existing flights. For example, \(changes.joined(separator: ", and ")). "
                + "If the former local times are correct, schedule these flights again after setting the zone."
        ]
    }

    private func examples(_ queries: QueryClient) async throws -> [String] {
        let today = clock.day(of: .now)
        let days = today.advanced(by: -1)...today.advanced(by: Self.searchedDays)
        var departures = FlightsQuery(days: days)
        departures.origin = airport
        return try await [
            firstChange(in: departures, queries) { change(of: $0, "depart", $0.departsAt, $0.airports.origin) },
            firstChange(in: FlightsQuery(destination: airport, days: days), queries) {
                change(of: $0, "arrive", $0.arrivesAt, $0.airports.destination)
            },
        ].compactMap(\.self)
    }

    private func firstChange(in query: FlightsQuery, _ queries: QueryClient, _ change: (Flight) -> String?) async throws
        -> String?
    {
        var query = query
        repeat {
            guard let page = try await queries.find(query) else { return nil }
            for flight in page.flights { if let text = change(flight) { return text } }
            query.after = page.next
        } while query.after != nil
        return nil
    }

    private func change(of flight: Flight, _ verb: String, _ time: Timestamp?, _ former: Airport) -> String? {
        guard let time, time > .now, flight.status != .cancelled,
            clock.offset(at: time) != former.shownClock.offset(at: time)
        else { return nil }
        return "\(flight.flightID) will \(verb) at \(clock.wallTime(time)) instead of \(former.wallTime(time))"
    }
}
