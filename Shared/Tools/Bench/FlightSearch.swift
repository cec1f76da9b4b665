import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHarness
import CarameloLanguages

/// Measures the latency of `query.flights` by route, week and party size, for a given number of stored flights.
struct FlightSearch: Codable, Sendable {
    let flights: Int
    let latency: Latency
    /// The number of searches that did not return exactly the matching flights.
    let wrong: Int

    /// Measures first with one block of flights, and then with `flights` flights, in an otherwise empty database.
    static func measure(among flights: Int, searches: Int, _ log: ProgressLog) async throws -> [FlightSearch] {
        let testbed = try await Testbed(replicas: 1)
        let client = try BookingClient(url: testbed.system.amqpURL, name: Bench.name)
        return try await attempt {
            try testbed.start("booking-intake")
            try await testbed.system.ready()
            let timetable = StoredFlights(databaseURL: testbed.system.databaseURL)
            var results: [FlightSearch] = []
            for size in [StoredFlights.blockSize, flights] {
                log.line("Searching among \(NumberFormat.count(size)) flights")
                try await timetable.fill(size)
                // The first pass is the warm-up.
                _ = try await measure(searches..<2 * searches, among: size, timetable, client)
                results.append(try await measure(0..<searches, among: size, timetable, client))
            }
            return results
        } finally: {
            await client.close()
            await testbed.system.stop()
        }
    }

    private static func measure(
        _ seeds: Range<Int>, among flights: Int, _ timetable: StoredFlights, _ client: BookingClient
    ) async throws -> FlightSearch {
        var times: [UInt64] = []
        var wrong = 0
        for seed in seeds {
            let (query, matches) = timetable.search(among: flights, seed: seed)
            let body = JSON.encode(query)
            let start = monotonicNow
            let reply = try await client.ask(RoutingKey.queryFlights, body, timeout: Session.stallTimeout)
            times.append(monotonicNow - start)
            let found = try? JSON.decode(FlightList.self, from: reply).flights.map(\.flightID)
            if found != matches { wrong += 1 }
        }
        return FlightSearch(flights: flights, latency: Latency(nanoseconds: times), wrong: wrong)
    }
}
