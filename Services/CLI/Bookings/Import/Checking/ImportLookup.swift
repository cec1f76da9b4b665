import CarameloClient
import CarameloContract
import CarameloTime

/// Looks up what an import needs from the services: destinations and departures.
struct ImportLookup: Sendable {
    /// The registered destinations by the normal form of their names.
    private let destinations: [String: [String]]
    private let names: Set<String>
    /// Whether the services have reported the destinations.
    private(set) var hasDestinations = false
    private var departures: [String: Day?] = [:]
    let today: Day

    /// An empty lookup, for a dry run.
    init() {
        destinations = [:]
        names = []
        today = Day(inImport: .now)
    }

    /// Fetches the destinations. Without a reply, rows keep their destinations as written.
    init(_ client: BookingClient, timeout: Duration) async {
        let reply = try? await client.ask(DestinationsQuery.includingTests(), timeout: timeout)
        if case .answered(let list) = reply {
            Installation.current.adopt(list)
            hasDestinations = true
        } else {
            Installation.current.recordMissingReply()
        }
        today = Day(inImport: .now)
        let all = if case .answered(let list) = reply { list.destinations.map(\.destination) } else { [String]() }
        names = Set(all)
        destinations = Dictionary(grouping: all, by: \.normalForm)
    }

    /// Fetches the departure of each flight that is not known yet.
    /// - Throws: if a query fails, because an age would then be derived for the wrong day.
    mutating func fetchDepartures(
        _ flights: Set<String>, from client: BookingClient, timeout: Duration
    ) async throws(ImportFailure) {
        do throws(ClientError) {
            for flight in flights where departures[flight] == nil {
                switch try await client.ask(FlightQuery(flightID: flight), timeout: timeout) {
                case .answered(let found): departures[flight] = Self.departureDay(of: found)
                case .failed(let reply) where reply.code == .notFound || reply.code == .invalidRequest:
                    departures.updateValue(nil, forKey: flight)
                case .failed(let reply): throw .unreadable(reply.reason)
                }
            }
        } catch {
            throw ImportFailure(error)
        }
    }

    private static func departureDay(of flight: Flight) -> Day {
        flight.originTimeZone.flatMap(LocalClock.named)?.day(of: flight.departsAt) ?? Day(inImport: flight.departsAt)
    }

    /// The registered name of a destination: `san andres` is San Andrés.
    func destination(_ name: String) -> String {
        guard !names.contains(name), var found = destinations[name.normalForm] else { return name }
        // Among several spellings, the accents decide.
        func letters(_ text: String) -> String { text.lowercased().filter { $0.isLetter || $0.isNumber } }
        if found.count > 1 { found.removeAll { letters($0) != letters(name) } }
        return found.count == 1 ? found[0] : name
    }

    private func isRegistered(_ name: String) -> Bool { names.contains(name) }

    /// Whether the name is registered, and so is a *namesake*: another destination with the same normal form.
    func hasNamesake(_ name: String) -> Bool { isRegistered(name) && destinations[name.normalForm]?.count != 1 }

    func areNamesakes(_ name: String, _ other: String?) -> Bool {
        guard let other, other != name else { return false }
        return isRegistered(name) && isRegistered(other) && name.normalForm == other.normalForm
    }

    /// The day on which a flight departs; nil if the flight has not been fetched or was not found.
    func departure(_ flight: String) -> Day? { departures[flight] ?? nil }
}
