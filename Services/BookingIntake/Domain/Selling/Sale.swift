import CarameloContract

/// Assigns seats and fares to new bookings in memory, and rejects the bookings that cannot be sold.
struct Sale {
    /// A booking that was just inserted. Its fare is still the destination's fare, and its promised total is the
    /// request's `expected_total`.
    struct Request {
        let booking: Booking
        var holdID: String?
        /// The publisher that owns the hold; nil for the booking's own publisher.
        var holder: String?
        /// For a request without a flight, the present steps of its destination's offer, if there is one.
        var destinationOffer: [PriceStep]?
        /// Whether the request claims a promotion that its publisher's terms do not allow.
        var isPromotionWithheld = false
        /// The replaced booking, if the request keeps its amounts.
        var keepsFareOf: Booking?
        /// Whether the request replaces a booking that had the promotion.
        var replacesPromotion = false
        /// For a request with `unless_seated`, the seats among which its passenger must have none.
        var comparedSeats: SeatedPassengers.Scope?

        var hold: HeldSeats.Key? {
            guard let holdID, let publisher = holder ?? booking.publisher, let flight = booking.flightID else {
                return nil
            }
            return HeldSeats.Key(hold: HoldKey(publisher: publisher, id: holdID), flight: StoredKey(flight))
        }
    }

    /// A price that is held, or differs from the destination's price.
    struct ChosenPrice {
        let price: Price
        let hold: HeldSeats?
        /// See ``FareAmounts/specialDiscount``.
        let specialDiscount: Int?
    }

    var seats: SeatInventory
    /// The valid holds that the requests name.
    var holds: [HeldSeats.Key: HeldSeats] = [:]
    /// The amounts of the named holds that have expired, or were released or used up.
    var endedHolds: [HeldSeats.Key: FareAmounts] = [:]
    /// The passengers who have already booked with each named hold.
    var holdUsers: [HeldSeats.Key: Set<HoldUser>] = [:]
    /// The passengers who have a seat, including those whom this sale has booked so far.
    var passengers = SeatedPassengers()
    /// The hold that each booked request has named, by booking number.
    private(set) var holdUses: [Int: HeldSeats.Key] = [:]
    /// The rejected requests, by booking number.
    private(set) var rejections: [Int: Rejection] = [:]
    /// The prices to store, by booking number.
    private(set) var prices: [Int: ChosenPrice] = [:]

    /// Books a party as a whole or not at all.
    /// - Parameter party: the members of a group, or a single request.
    /// - Returns: whether the party is booked.
    @discardableResult
    mutating func decide(_ party: [Request]) -> Bool {
        var seated: [Request] = []
        let pending = party.filter { $0.booking.status == .pending }
        for (request, step) in zip(pending, steps(of: pending)) {
            if let rejection = takeSeat(for: request, at: step?.forSender(withPromotion: !request.isPromotionWithheld))
            {
                rejections[request.booking.number] = rejection
            } else {
                seated.append(request)
            }
        }
        if seated.count == party.count {
            // The members of a party are not compared with each other.
            for request in seated { passengers.add(request.booking) }
            return true
        }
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
        // passenger who is seated or has used the hold has a booking.
        let reasons = party.map { rejections[$0.booking.number]?.reason }
        if [.priceChanged, .noPromotion, .alreadySeated, .holdUsed].contains(where: reasons.contains) {
            omitMails(to: party)
        }
        return false
    }

    /// Books a party as a replacement for other bookings, whose seats count as free. If the party is rejected, the
    /// other bookings keep their seats, and the passengers get no mail.
    /// - Returns: whether the party is booked.
    mutating func decide(_ party: [Request], replacing replaced: [Booking], keepingFares: Bool = false) -> Bool {
        var party = party
        for (index, booking) in zip(party.indices, replaced) {
            if keepingFares { party[index].keepsFareOf = booking }
            party[index].replacesPromotion = booking.hasPromotion == true
        }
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

    /// The amounts that are on sale for each request of a party; nil where there is no price. All seats on a flight cost
    /// what the last of them costs. A seat from a valid hold is already part of the load.
    private func steps(of party: [Request]) -> [PriceStep?] {
        var newSeats: [StoredKey: Int] = [:]
        var heldSeats: [HeldSeats.Key: Int] = [:]
        for request in party {
            if let key = request.hold, heldSeats[key, default: 0] < holds[key]?.remaining ?? 0 {
                heldSeats[key, default: 0] += 1
            } else if let flight = request.booking.flightID {
                newSeats[StoredKey(flight), default: 0] += 1
            }
        }
        return party.map { request in
            guard let flight = request.booking.flightID else {
                return request.booking.fare.flatMap { .withoutFlight(offer: request.destinationOffer, destination: $0) }
            }
            return seats[flight]?.step(forSeats: newSeats[StoredKey(flight)] ?? 0)
        }
    }

    /// Takes a seat for the request, and determines its price.
    /// - Returns: the rejection, or nil on success.
    private mutating func takeSeat(for request: Request, at step: PriceStep?) -> Rejection? {
        let booking = request.booking
        guard let destinationFare = booking.fare else { return Rejection(reason: .unknownDestination) }
        let flight = seats[booking.flightID]
        let namedHold = request.hold.flatMap { holds[$0] }
        let hold = namedHold.flatMap { $0.remaining > 0 ? $0 : nil }
        let heldFare = namedHold?.fare ?? request.hold.flatMap { endedHolds[$0] }
        if request.hold != nil, heldFare == nil, booking.promisedTotal == nil { return .unknownHold }
        if passengers.excludes(request) { return Rejection(reason: .alreadySeated) }
        if let key = request.hold, holdUsers[key]?.contains(HoldUser(booking)) == true {
            return Rejection(reason: .holdUsed)
        }
        let former = request.keepsFareOf
        let keepsSeat = former?.hasLostSeat == false
        let demand = SeatDemand(destination: booking.destination, isHeld: hold != nil, isByAirline: former != nil)
        if booking.flightID != nil, !keepsSeat, let refusal = demand.refusal(by: flight) {
            return Rejection(reason: .init(refusal))
        }
        guard let fare = hold?.fare ?? step.map({ former?.keptFare(insteadOf: $0) ?? $0.fare }) else {
            return Rejection(reason: .saleClosed)
        }
        let price = booking.price(at: fare)
        let claimsPromotion = booking.hasPromotion == true && hold == nil && former == nil && !request.replacesPromotion
        if claimsPromotion, step?.offersPromotion == false, booking.promisedTotal != price.total {
            return Rejection(reason: .noPromotion, problems: request.isPromotionWithheld ? [.promotionNotInTerms] : [])
        }
        guard booking.hasAgreed(to: price, heldFare: heldFare) else {
            return Rejection(reason: .priceChanged, currentTotal: price.total)
        }
        if let key = request.hold, heldFare != nil {
            holdUsers[key, default: []].insert(HoldUser(booking))
            holdUses[booking.number] = key
        }
        seats.takeSeat(on: booking.flightID, isHeld: demand.isHeld)
        if demand.isHeld, let key = request.hold { holds[key]?.used += 1 }
        if demand.isHeld || price != booking.price(at: destinationFare) {
            let discount = booking.hasPromotion == true ? fare.specialDiscount : nil
            prices[booking.number] = ChosenPrice(price: price, hold: hold, specialDiscount: discount)
        }
        return nil
    }
}
