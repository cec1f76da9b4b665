import CarameloContract

/// Decides the holds of one transaction in memory, in their order.
struct HoldBatch {
    let settings: SaleSettings
    var flights: [StoredKey: SeatedFlight]
    /// The stored holds and the holds that this batch has decided, for detecting duplicates.
    var known: [HoldKey: Hold] = [:]
    /// The number of seats that each publisher holds.
    var held: [String: Int] = [:]
    var terms: [String: PublisherTerms] = [:]
    let now: Timestamp
    /// The holds to store. Refused holds are stored too, so that a redelivery cannot hold seats after the sender has
    /// received a refusal.
    private(set) var new: [Hold] = []

    /// - Parameter hasNameInKey: whether the routing key has the publisher's name.
    mutating func decide(_ hold: SeatHold, as key: HoldKey, hasNameInKey: Bool = false) -> Answer<HoldAnswer> {
        if let earlier = known[key], [hold.contentHash, Hold.anyContents].contains(earlier.contentHash) {
            return earlier.reply
        }
        if !hold.problems.isEmpty { return .failed(.invalid(hold.problems)) }
        if known[key] != nil { return .failed(.failed(.requestIDReused, "another hold has used this hold_id before")) }
        let seconds = hold.seconds ?? min(SeatHold.defaultSeconds, settings.maxHoldSeconds)
        guard seconds <= settings.maxHoldSeconds else {
            let problem = "must be an integer from 1 to \(settings.maxHoldSeconds)"
            return .failed(.invalid([Problem(field: "seconds", problem: problem, code: .outOfRange)]))
        }
        let reply = take(
            hold.flights, for: key.publisher, until: now.advanced(bySeconds: seconds),
            withPromotion: !hasNameInKey || terms[key.publisher]?.promotion == true)
        let stored = Hold(key: key, contentHash: hold.contentHash, reply: reply)
        known[key] = stored
        new.append(stored)
        return reply
    }

    private mutating func take(
        _ legs: [SeatHold.Leg], for publisher: String, until end: Timestamp, withPromotion: Bool
    ) -> Answer<HoldAnswer> {
        var granted: [HoldAnswer.Leg] = []
        for leg in legs {
            let flight = flights[StoredKey(leg.flightID)]
            if let refusal = SeatDemand(seats: leg.seats).refusal(by: flight) {
                return .failed(.failed(refusal, about: leg.flightID))
            }
            if let flight, let step = flight.step(forSeats: leg.seats) {
                var held = HoldAnswer.Leg(
                    flightID: leg.flightID, seats: leg.seats, destination: flight.stored.destination,
                    departsAt: flight.departsAt, fare: step.forSender(withPromotion: withPromotion).fare)
                held.originTimeZone = flight.stored.originTimeZone
                held.destinationTimeZone = flight.stored.destinationTimeZone
                granted.append(held)
            }
        }
        let total = legs.reduce(held[publisher, default: 0]) { $0 + $1.seats }
        let limit = terms[publisher]?.holdSeats ?? settings.maxHeldSeats
        guard total <= limit else {
            let detail = "the seats that \(publisher) can hold are limited to \(limit); ask the airline for more"
            return .failed(.failed(.tooManyHolds, detail))
        }
        held[publisher] = total
        for leg in legs { flights[StoredKey(leg.flightID)]?.held += leg.seats }
        return .answered(HoldAnswer(expiresAt: end, flights: granted))
    }
}
