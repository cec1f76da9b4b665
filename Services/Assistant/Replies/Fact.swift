import CarameloContract
import CarameloLanguages
import CarameloTime

/// A query to another service, and its reply. An answer may contain only numbers from its facts or from the question.
struct Fact: Sendable {
    let query: ServiceQuery
    /// The reply's body, a JSON object.
    let reply: [UInt8]
    /// The departure times of the reply's flights, in the reply's order and in the time zone of each origin.
    private(set) var localDepartures: [WallTime] = []
    /// Values that were computed from the reply, such as an average. Amounts are in hundredths of the currency unit.
    var derived: [String: Int] = [:]

    init(query: ServiceQuery, reply: [UInt8]) {
        self.query = query
        self.reply = reply
    }

    /// Decodes the reply. Returns nil if the query was refused or the reply can't be decoded.
    func value<Value: Decodable & Sendable>(_ type: Value.Type) -> Value? {
        // Lists may be longer than other messages.
        guard case .answered(let value) = try? JSON.decode(Answer<Value>.self, from: reply, limit: .max) else {
            return nil
        }
        return value
    }

    /// Whether the reply has the code `not_found` or `unknown_destination`.
    var isNotFound: Bool { [.notFound, .unknownDestination].contains(code) }

    /// The destination of a quote that was refused because pricing has not priced the destination yet.
    var unpricedPlace: String? {
        if case .quote(let query) = query, code == .saleClosed { query.destination } else { nil }
    }

    private var code: CommandReply.Code? { (try? JSON.decode(CommandReply.self, from: reply))?.code }

    /// The query for the next page of a list of flights, or nil if there is no further page.
    var nextPage: ServiceQuery? {
        guard case .flights(let query) = query, let next = value(FlightList.self)?.next else { return nil }
        return .flights(FlightsQuery(destination: query.destination, days: query.days, after: next))
    }

    /// Returns a copy in which ``localDepartures`` is set.
    /// - Parameter clock: the clock for origins that have no time zone.
    func localized(by clock: LocalClock) -> Fact {
        var departures: [(time: Timestamp, zone: String?)] = []
        switch query {
        case .flight: departures = value(Flight.self).map { [($0.departsAt, $0.originTimeZone)] } ?? []
        case .flights: departures = value(FlightList.self)?.flights.map { ($0.departsAt, $0.originTimeZone) } ?? []
        case .booking:
            if case .decided(let outcome) = value(BookingStatus.self), let time = outcome.departsAt {
                departures = [(time, outcome.originTimeZone)]
            }
        default: break
        }
        var fact = self
        fact.localDepartures = departures.map { clock.forAirport(in: $0.zone).wallTime($0.time) }
        return fact
    }

    /// The fact as it appears in the reply to `query.ask`.
    var json: [UInt8] {
        let (key, body) = query.message
        var members = [("query", Array("\"\(key)\"".utf8)), ("body", body), ("answer", reply)]
        let departures = localDepartures.map { "\"\($0)\"" }.joined(separator: ",")
        if case .flights = query {
            members.append(("local_departures", Array("[\(departures)]".utf8)))
        } else if !departures.isEmpty {
            members.append(("local_departure", Array(departures.utf8)))
        }
        if !derived.isEmpty { members.append(("derived", JSON.encode(derived))) }
        let joined = members.map { Array("\"\($0)\":".utf8) + $1 }.joined(separator: ",".utf8)
        return Array("{".utf8) + joined + "}".utf8
    }
}
