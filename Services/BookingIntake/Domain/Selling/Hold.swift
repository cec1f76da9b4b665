import CarameloContract

/// Identifies a hold. Each publisher has its own ids.
struct HoldKey: Hashable, Sendable {
    let publisher: String
    let id: String
}

/// A granted or refused hold. Its reply is stored, so that duplicates get the same reply.
struct Hold {
    /// The ``contentHash`` of a hold that was released before its `seats.hold` arrived. This value matches any
    /// contents.
    static let anyContents = 0

    let key: HoldKey
    let contentHash: Int
    let reply: Answer<HoldAnswer>

    /// The amounts at which the hold was granted for a flight; nil if it was refused, or is for other flights.
    func fare(on flight: StoredKey) -> FareAmounts? {
        guard case .answered(let granted) = reply else { return nil }
        return granted.flights.first { StoredKey($0.flightID) == flight }?.fare
    }
}

/// Identifies a passenger among those who have used a hold, so that a request that is sent again under new ids does not
/// take a second seat. Namesakes differ in their age or their address.
struct HoldUser: Hashable {
    private let name: [String]
    private let age: Int?
    private let email: String?

    init(name: String?, age: Int?, email: String?) {
        self.name = (name ?? "").split(whereSeparator: \.isWhitespace).map { Text.folded(String($0)) }
        self.age = age
        self.email = email?.lowercased()
    }

    init(_ booking: Booking) { self.init(name: booking.passengerName, age: booking.passengerAge, email: booking.email) }
}

/// The seats of a valid hold on one flight.
struct HeldSeats {
    struct Key: Hashable {
        let hold: HoldKey
        let flight: StoredKey
    }

    let fare: FareAmounts
    /// The departure at the time of the hold.
    let departsAt: Timestamp?
    let seats: Int
    var used = 0

    var remaining: Int { seats - used }
}
