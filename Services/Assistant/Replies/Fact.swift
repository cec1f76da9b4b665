import CarameloContract
import CarameloLanguages
import CarameloTime

/// A query and its reply. An answer has no numbers but those of its facts.
struct Fact: Sendable {
    let query: ServiceQuery
    /// The reply's body, a JSON object.
    let reply: [UInt8]
    /// The departures of its flights in the local time of their origins, in the reply's order.
    private(set) var localDepartures: [WallTime] = []
    /// Figures that were computed from the reply, such as an average. Amounts are in hundredths.
    var derived: [String: Int] = [:]

    init(query: ServiceQuery, reply: [UInt8]) {
        self.query = query
        self.reply = reply
    }

    /// The reply's result; nil for a refusal, or if it can't be read.
    func value<Value: Decodable & Sendable>(_ type: Value.Type) -> Value? {
        // Lists may be longer than other messages.
        guard case .answered(let value) = try? JSON.decode(Answer<Value>.self, from: reply, limit: .max) else {
            return nil
        }
        return value
    }

    /// Whether the reply says that there is no such thing.
    var isNotFound: Bool {
        let code = (try? JSON.decode(CommandReply.self, from: reply))?.code
        return code == .notFound || code == .unknownDestination
    }

    /// The query for the next page of a list of flights; nil after the last.
    var nextPage: ServiceQuery? {
        guard case .flights(let query) = query, let next = value(FlightList.self)?.next else { return nil }
        return .flights(FlightsQuery(destination: query.destination, days: query.days, after: next))
    }

    /// The same fact with ``localDepartures``.
    /// - Parameter clock: the time zone of origins that have none.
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
        fact.localDepartures = departures.map { clock.ofPlace(in: $0.zone).wallTime($0.time) }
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
