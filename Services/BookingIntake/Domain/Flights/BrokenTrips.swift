import CarameloContract

/// One flight of a trip.
struct TripLeg: Hashable {
    let flightID: String
    let departsAt: Timestamp
    let arrivesAt: Timestamp?

    func endsBefore(_ next: TripLeg) -> Bool { (arrivesAt ?? departsAt) < next.departsAt }
}

extension TripLeg {
    init(_ flight: Flight) {
        self.init(flightID: flight.flightID, departsAt: flight.departsAt, arrivesAt: flight.arrivesAt)
    }
}

extension BrokenTrip {
    /// A trip with other flights breaks if it loses a flight, or if its flights can no longer be taken in the order in
    /// which they were sold. The current order would not do, because an earlier delay may have reversed it.
    /// - Parameter new: what replaces `flight`; nil if the group loses its seats.
    init?(group: String, members: [Booking], replacing flight: Flight, with new: TripLeg?) {
        let seated = members.filter { $0.status == .confirmed || $0.status == .pending }
        let soldDeparture = seated.first { $0.flightID == flight.flightID }?.confirmedDeparture ?? flight.departsAt
        var others: Set<TripLeg> = []
        var isBroken = new == nil
        for member in seated {
            guard let id = member.flightID, id != flight.flightID, let schedule = member.schedule else { continue }
            let other = TripLeg(flightID: id, departsAt: schedule.departsAt, arrivesAt: schedule.arrivesAt)
            others.insert(other)
            guard let new, new.flightID != id else { continue }
            let isLater =
                (member.confirmedDeparture ?? other.departsAt, other.departsAt) > (soldDeparture, flight.departsAt)
            let isInOrder = isLater ? new.endsBefore(other) : other.endsBefore(new)
            if !isInOrder { isBroken = true }
        }
        guard isBroken, !others.isEmpty else { return nil }
        let byDeparture = others.sorted { ($0.departsAt, $0.flightID) < ($1.departsAt, $1.flightID) }
        self.init(groupID: group, flights: byDeparture.map(\.flightID))
    }
}

extension CommandReply {
    /// Adds the broken trips that fit into a message, and counts the rest.
    mutating func list(_ trips: [BrokenTrip]) {
        if trips.isEmpty { return }
        let count = Page.count(of: trips)
        brokenTrips = Array(trips.prefix(count))
        moreBrokenTrips = count < trips.count ? trips.count - count : nil
    }
}
