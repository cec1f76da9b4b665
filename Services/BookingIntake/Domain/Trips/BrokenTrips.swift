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

    /// Nil for a booking without a flight.
    init?(_ booking: Booking) {
        guard let id = booking.flightID, let schedule = booking.schedule else { return nil }
        self.init(flightID: id, departsAt: schedule.departsAt, arrivesAt: schedule.arrivesAt)
    }
}

extension BrokenTrip {
    /// A trip with other flights breaks if it loses a flight, or if its flights can no longer be taken in the order in
    /// which they were sold.
    /// - Parameter new: what replaces `flight`; nil if the group loses its seats.
    init?(group: String, members: [Booking], replacing flight: Flight, with new: TripLeg?) {
        let trip = Trip(members)
        let sold = trip.seated.first { $0.flightID == flight.flightID }.flatMap(trip.soldDeparture) ?? flight.departsAt
        var others: Set<TripLeg> = []
        var isBroken = new == nil
        for member in trip.seated {
            guard let other = TripLeg(member), other.flightID != flight.flightID else { continue }
            others.insert(other)
            guard let new, new.flightID != other.flightID else { continue }
            let isLater =
                (trip.soldDeparture(of: member) ?? other.departsAt, other.departsAt) > (sold, flight.departsAt)
            if !(isLater ? new.endsBefore(other) : other.endsBefore(new)) { isBroken = true }
        }
        guard isBroken, !others.isEmpty else { return nil }
        self.init(groupID: group, legs: others)
    }

    /// A trip breaks if a passenger who has just got another flight can no longer take their flights in the order in
    /// which they were sold. The bookings of one passenger are those with the same name.
    /// - Parameter moved: the request ids of the bookings with new flights.
    init?(_ trip: Trip, afterMoving moved: Set<String>) {
        let legs = trip.seated.compactMap { booking in
            TripLeg(booking).map { (booking: booking, leg: $0, sold: trip.soldDeparture(of: booking) ?? $0.departsAt) }
        }
        let passengers = Dictionary(grouping: legs) { $0.booking.passengerName?.lowercased() }
        let isBroken = passengers.values.contains { own in
            own.contains { earlier in
                own.contains { later in
                    earlier.sold < later.sold && !earlier.leg.endsBefore(later.leg)
                        && earlier.leg.flightID != later.leg.flightID
                        && !moved.isDisjoint(with: [earlier.booking.requestID, later.booking.requestID])
                }
            }
        }
        guard isBroken, let group = trip.bookings.first?.groupID else { return nil }
        self.init(groupID: group, legs: Set(legs.filter { !moved.contains($0.booking.requestID) }.map(\.leg)))
    }

    private init(groupID: String, legs: Set<TripLeg>) {
        let byDeparture = legs.sorted { ($0.departsAt, $0.flightID) < ($1.departsAt, $1.flightID) }
        self.init(groupID: groupID, flights: byDeparture.map(\.flightID))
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
