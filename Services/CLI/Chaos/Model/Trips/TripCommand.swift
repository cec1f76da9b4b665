/// A valid command about several bookings of a trip, or about the seats for an exchange.
package enum TripCommand: Sendable, Hashable {
    /// A `trip.change`. Fields that are nil are omitted from the message.
    case change([String], Details)
    /// A `trip.cancel`.
    case cancel([String])
    /// A `trip.exchange`. Each request has the field `replaces`.
    case exchange([SentRequest])
    /// A `seats.hold` on one flight.
    case hold(String, flight: String, seats: Int, seconds: Int)
    /// A `seats.release`.
    case release(String)

    package var body: [UInt8] { Array("{\(members.joined(separator: ", "))}".utf8) }

    /// The bookings that the command changes, cancels or requests.
    package var requestIDs: [String] {
        switch self {
        case .change(let ids, _), .cancel(let ids): ids
        case .exchange(let requests): requests.compactMap(\.replaces) + requests.map(\.id)
        case .hold, .release: []
        }
    }

    /// The new bookings that the command requests.
    var requestedBookings: [String] { if case .exchange(let requests) = self { requests.map(\.id) } else { [] } }

    private var members: [String] {
        func member(_ name: String, _ text: String) -> String { "\"\(name)\": \(Value.quoted(text))" }
        func list(_ name: String, _ items: [String]) -> String { "\"\(name)\": [\(items.joined(separator: ", "))]" }
        switch self {
        case .change(let ids, let details):
            let fields = Details.fields.compactMap { name, path in details[keyPath: path].map { member(name, $0) } }
            return [list("request_ids", ids.map(Value.quoted))] + fields
        case .cancel(let ids): return [list("request_ids", ids.map(Value.quoted))]
        case .exchange(let requests):
            return [list("requests", requests.map { String(decoding: $0.body, as: UTF8.self) })]
                + (requests.contains { $0.keptFare != nil } ? [#""keep_fare": true"#] : [])
        case .hold(let id, let flight, let seats, let seconds):
            let leg = "{\(member("flight_id", flight)), \"seats\": \(seats)}"
            return [member("hold_id", id), list("flights", [leg]), "\"seconds\": \(seconds)"]
        case .release(let id): return [member("hold_id", id)]
        }
    }
}

extension SentRequest {
    /// The booking that this request replaces in an exchange.
    var replaces: String? { fields["replaces"]?.text }
}
