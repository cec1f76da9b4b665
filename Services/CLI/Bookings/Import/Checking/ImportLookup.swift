import CarameloClient
import CarameloContract
import CarameloTime

/// Looks up what an import needs from the services: destinations, departures and possible duplicates.
struct ImportLookup: Sendable {
    /// The registered destinations by the normal form of their names.
    private let destinations: [String: [String]]
    private let names: Set<String>
    /// Whether the services have reported the destinations.
    private(set) var hasDestinations = false
    private var departures: [String: Day?] = [:]
    /// False after a query has failed. No further queries are sent, because each would wait for its timeout.
    private var isAvailable = false
    /// Whether this login may query similar bookings. A publisher's login may not, because the results could belong to
    /// other publishers.
    private(set) var mayQuerySimilar = true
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
        isAvailable = reply != nil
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
    mutating func fetchDepartures(_ flights: Set<String>, from client: BookingClient, timeout: Duration) async {
        for flight in flights where departures[flight] == nil && isAvailable {
            let reply = try? await client.ask(FlightQuery(flightID: flight), timeout: timeout)
            isAvailable = reply != nil
            let day: Day? = if case .answered(let found) = reply { Self.departureDay(of: found) } else { nil }
            departures.updateValue(day, forKey: flight)
        }
    }

    private static func departureDay(of flight: Flight) -> Day {
        flight.originTimeZone.flatMap(LocalClock.named)?.day(of: flight.departsAt) ?? Day(inImport: flight.departsAt)
    }

    /// The existing bookings that rows may duplicate, by request id. Empty if the services are unavailable.
    mutating func bookings(
        like rows: [ImportRow], from client: BookingClient, timeout: Duration
    ) async -> [String: [AlikeAnswer.Booking]] {
        var found: [String: [AlikeAnswer.Booking]] = [:]
        var rest = rows[...]
        while !rest.isEmpty, isAvailable, mayQuerySimilar {
            let batch = Array(rest.prefix(AlikeQuery.mostRows))
            rest = rest.dropFirst(batch.count)
            let query = AlikeQuery(batch.map { AlikeQuery.Row($0.request, confirmedAt: $0.pastSale?.confirmedAt) })
            do {
                let reply = try await client.ask(RoutingKey.queryAlike, query, as: AlikeAnswer.self, timeout: timeout)
                guard case .answered(let list) = reply else { continue }
                for booking in list.bookings where batch.indices.contains(booking.row) {
                    found[batch[booking.row].request.requestID, default: []].append(booking)
                }
            } catch .refused {
                mayQuerySimilar = false
            } catch {
                isAvailable = false
            }
        }
        return found
    }

    /// The registered name of a destination: `san andres` is San Andrés.
    func destination(_ name: String) -> String {
        guard !names.contains(name), var found = destinations[name.normalForm] else { return name }
        // Among several spellings, the accents decide.
        func letters(_ text: String) -> String { text.lowercased().filter { $0.isLetter || $0.isNumber } }
        if found.count > 1 { found.removeAll { $0.foldedForIDs != name.foldedForIDs } }
        if found.count > 1 { found.removeAll { letters($0) != letters(name) } }
        return found.count == 1 ? found[0] : name
    }

    func isRegistered(_ name: String) -> Bool { names.contains(name) }

    /// The registered destinations that a name may mean.
    func meanings(of name: String) -> [String] { isRegistered(name) ? [name] : destinations[name.normalForm] ?? [] }

    /// Whether a registered name differs from this name only in case, accents or punctuation.
    func hasOtherSpelling(of name: String) -> Bool { destinations[name.normalForm]?.contains { $0 != name } ?? false }

    /// Whether the name is registered, and so is a *namesake*: another destination with the same normal form.
    func hasNamesake(_ name: String) -> Bool { isRegistered(name) && hasOtherSpelling(of: name) }

    func areNamesakes(_ name: String, _ other: String?) -> Bool {
        guard let other, other != name else { return false }
        return isRegistered(name) && isRegistered(other) && name.normalForm == other.normalForm
    }

    /// The day on which a flight departs; nil if the flight has not been fetched or was not found.
    func departure(_ flight: String) -> Day? { departures[flight] ?? nil }
}
