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

    /// False if the hold was granted for other flights only.
    func mayInclude(_ flight: StoredKey) -> Bool {
        guard case .answered(let granted) = reply else { return true }
        return granted.flights.contains { StoredKey($0.flightID) == flight }
    }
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
