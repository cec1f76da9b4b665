import CarameloClient
import CarameloContract
import CarameloTime

/// Looks up what an import needs from the services: destinations, departures and possible duplicates.
struct ImportLookup: Sendable {
    /// The registered destinations by folded name.
    private let destinations: [String: [String]]
    private let names: Set<String>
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
        } else {
            Installation.current.recordMissingReply()
        }
        today = Day(inImport: .now)
        let all = if case .answered(let list) = reply { list.destinations.map(\.destination) } else { [String]() }
        names = Set(all)
        destinations = Dictionary(grouping: all, by: \.folded)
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
        guard !names.contains(name), var found = destinations[name.folded] else { return name }
        if found.count > 1 { found.removeAll { $0.foldedForIDs != name.foldedForIDs } }
        return found.count == 1 ? found[0] : name
    }

    /// The registered names that differ from a name only in case, accents or punctuation.
    func otherSpellings(of name: String) -> [String] { destinations[name.folded]?.filter { $0 != name } ?? [] }

    /// The day on which a flight departs; nil if the flight has not been fetched or was not found.
    func departure(_ flight: String) -> Day? { departures[flight] ?? nil }
}
