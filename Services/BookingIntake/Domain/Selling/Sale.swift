import CarameloContract

/// The values that are stored when a booking is rejected.
struct Rejection {
    let reason: BookingOutcome.Reason?
    var problems: [Problem] = []
    /// The actual price, if it is not the agreed price.
    var currentTotal: Int?
    /// Whether the passenger gets no mail about the rejection.
    var isUnmailed = false
}

extension Rejection {
    /// Without a hold or an `expected_total`, nothing says which price the customer has accepted.
    fileprivate static let unknownHold = Rejection(
        reason: .invalidRequest,
        problems: [
            Problem(
                field: "hold_id",
                problem: "names no hold of this publisher on this flight, so the request needs an expected_total",
                code: .notAllowed)
        ])
}

/// Assigns seats and fares to new bookings in memory, and rejects the bookings that cannot be sold.
struct Sale {
    /// A booking that was just inserted. Its fare is still the destination's fare, and its promised total is the
    /// request's `expected_total`.
    struct Request {
        let booking: Booking
        var holdID: String?
        /// The publisher that owns the hold; nil for the booking's own publisher.
        var holder: String?
        /// The replaced booking, if the request keeps its amounts.
        var keepsFareOf: Booking?

        var hold: HeldSeats.Key? {
            guard let holdID, let publisher = holder ?? booking.publisher, let flight = booking.flightID else {
                return nil
            }
            return HeldSeats.Key(hold: HoldKey(publisher: publisher, id: holdID), flight: StoredKey(flight))
        }
    }

    var seats: SeatInventory
    /// The valid holds that the requests name.
    var holds: [HeldSeats.Key: HeldSeats] = [:]
    /// The amounts of the named holds that have expired, or were released or used up.
    var endedHolds: [HeldSeats.Key: FareAmounts] = [:]
    /// The passengers who have already booked with each named hold.
    var holdUsers: [HeldSeats.Key: Set<HoldUser>] = [:]
    /// The hold that each booked request has named, by booking number.
    private(set) var holdUses: [Int: HeldSeats.Key] = [:]
    /// The rejected requests, by booking number.
    private(set) var rejections: [Int: Rejection] = [:]
    /// The prices that are held or differ from the destination's price, by booking number.
    private(set) var prices: [Int: (price: Price, hold: HeldSeats?)] = [:]

    /// Books a party as a whole or not at all.
    /// - Parameter party: the members of a group, or a single request.
    /// - Returns: whether the party is booked.
    @discardableResult
    mutating func decide(_ party: [Request]) -> Bool {
        var seated: [Request] = []
        for request in party where request.booking.status == .pending {
            if let rejection = takeSeat(for: request) {
                rejections[request.booking.number] = rejection
            } else {
                seated.append(request)
            }
        }
        if seated.count == party.count { return true }
        for request in seated {
            let isHeld = prices.removeValue(forKey: request.booking.number)?.hold != nil
            seats.freeSeat(on: request.booking.flightID, isHeld: isHeld)
            if isHeld, let key = request.hold { holds[key]?.used -= 1 }
            if let key = holdUses.removeValue(forKey: request.booking.number) {
                holdUsers[key]?.remove(HoldUser(request.booking))
            }
            rejections[request.booking.number] = Rejection(reason: .group)
        }
        // A mail about these rejections would only confuse: the shop shows the new price to the customer, and a
        // passenger who has used the hold has a booking.
        let reasons = party.map { rejections[$0.booking.number]?.reason }
        if reasons.contains(.priceChanged) || reasons.contains(.holdUsed) { omitMails(to: party) }
        return false
    }

    /// Books a party as a replacement for other bookings, whose seats count as free. If the party is rejected, the
    /// other bookings keep their seats, and the passengers get no mail.
    /// - Returns: whether the party is booked.
    mutating func decide(_ party: [Request], replacing replaced: [Booking], keepingFares: Bool = false) -> Bool {
        var party = party
        for (index, booking) in zip(party.indices, replaced) where keepingFares { party[index].keepsFareOf = booking }
        let seated = replaced.filter { !$0.hasLostSeat }
        for booking in seated { seats.freeSeat(on: booking.flightID) }
        if decide(party) { return true }
        for booking in seated { seats.takeSeat(on: booking.flightID) }
        omitMails(to: party)
        return false
    }

    private mutating func omitMails(to party: [Request]) {
        for booking in party.map(\.booking) {
            rejections[booking.number, default: Rejection(reason: booking.reason)].isUnmailed = true
        }
    }

    /// Takes a seat for the request, and determines its price.
    /// - Returns: the rejection, or nil on success.
    private mutating func takeSeat(for request: Request) -> Rejection? {
        let booking = request.booking
        guard let destinationFare = booking.fare else { return Rejection(reason: .unknownDestination) }
        let flight = seats[booking.flightID]
        let namedHold = request.hold.flatMap { holds[$0] }
        let hold = namedHold.flatMap { $0.remaining > 0 ? $0 : nil }
        let heldFare = namedHold?.fare ?? request.hold.flatMap { endedHolds[$0] }
        if let key = request.hold {
            if heldFare == nil, booking.promisedTotal == nil { return .unknownHold }
            if holdUsers[key]?.contains(HoldUser(booking)) == true { return Rejection(reason: .holdUsed) }
        }
        let former = request.keepsFareOf
        let keepsSeat = former?.hasLostSeat == false
        let demand = SeatDemand(destination: booking.destination, isHeld: hold != nil, isByAirline: former != nil)
        if booking.flightID != nil, !keepsSeat, let refusal = demand.refusal(by: flight) {
            return Rejection(reason: .init(refusal))
        }
        let offer = FareAmounts.chosen(destination: destinationFare, flight: flight?.stored, held: hold?.fare)
        let price = booking.price(at: former?.keptFare(insteadOf: offer) ?? offer)
        guard booking.hasAgreed(to: price, heldFare: heldFare) else {
            return Rejection(reason: .priceChanged, currentTotal: price.total)
        }
        if let key = request.hold, heldFare != nil {
            holdUsers[key, default: []].insert(HoldUser(booking))
            holdUses[booking.number] = key
        }
        seats.takeSeat(on: booking.flightID, isHeld: demand.isHeld)
        if demand.isHeld, let key = request.hold { holds[key]?.used += 1 }
        if demand.isHeld || price != booking.price(at: destinationFare) { prices[booking.number] = (price, hold) }
        return nil
    }
}
