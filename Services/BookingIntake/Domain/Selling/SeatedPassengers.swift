import CarameloContract

/// The passengers with whom the requests with `unless_seated` are compared.
struct SeatedPassengers {
    /// The bookings that a request is compared with.
    struct Scope: Hashable {
        let flight: StoredKey
        /// The only publisher whose bookings count; nil for all.
        let publisher: String?
    }

    /// The scopes of the requests. Passengers outside them are not kept.
    private let scopes: Set<Scope>
    private var index = PassengerIndex<Scope>()

    init(for requests: [Sale.Request] = []) { scopes = Set(requests.compactMap(\.comparedSeats)) }

    /// Records that a booking has a seat.
    mutating func add(_ booking: Booking) {
        guard !scopes.isEmpty, let flight = booking.flightID, let person = booking.person else { return }
        let own = [nil, booking.publisher].map { Scope(flight: StoredKey(flight), publisher: $0) }
        for scope in Set(own) where scopes.contains(scope) { index.insert(person, booking: booking.number, in: scope) }
    }

    /// Whether the request has `unless_seated`, and its passenger has a seat.
    func excludes(_ request: Sale.Request) -> Bool {
        guard let scope = request.comparedSeats, let person = request.booking.person else { return false }
        return index.contains(person, in: scope)
    }
}
