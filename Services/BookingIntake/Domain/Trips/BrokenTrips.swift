import CarameloContract

extension TripLeg {
    /// Nil for a booking without a flight.
    init?(_ booking: Booking) {
        guard let id = booking.flightID, let schedule = booking.schedule else { return nil }
        self.init(flightID: id, departsAt: schedule.departsAt, arrivesAt: schedule.arrivesAt)
    }
}

extension Trip {
    /// The bookings whose passenger can no longer take the trip's flights in the order in which they were sold, for any
    /// reason. Each conflict is listed for the bookings on both of its flights.
    var conflicts: [(booking: Booking, flights: FlightConflict)] {
        let named = seated.filter { $0.passengerName != nil }
        let passengers = Dictionary(grouping: named) { $0.passengerName.map(Text.folded) }
        return passengers.values.flatMap { bookings in
            let seats = bookings.compactMap { booking -> TripLeg.Seat? in
                TripLeg(booking).map { (nil, $0, soldDeparture(of: booking) ?? $0.departsAt, true) }
            }
            return TripLeg.outOfOrder(seats).flatMap { earlier, later in
                let flights = FlightConflict(earlier: earlier.flightID, later: later.flightID)
                return bookings.filter { [flights.earlier, flights.later].contains($0.flightID) }.map { ($0, flights) }
            }
        }
    }

    /// The conflicts of the bookings that have any, by booking number.
    var conflictsByNumber: [Int: [FlightConflict]] {
        Dictionary(grouping: conflicts, by: \.booking.number).compactMapValues {
            FlightConflict.listed($0.map(\.flights))
        }
    }
}

extension BrokenTrip {
    /// Checks a group's trip after one of its flights was cancelled or rescheduled. Nil if the trip is not broken.
    ///
    /// A trip that has further flights is broken if it loses the flight, or if its flights can no longer be taken in
    /// the order in which they were sold.
    /// - Parameter new: the leg that replaces `flight`; nil if the group loses its seats.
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
            let isInOrder = isLater ? new.endsBefore(other) : other.endsBefore(new)
            if !isInOrder { isBroken = true }
        }
        guard isBroken, !others.isEmpty else { return nil }
        self.init(groupID: group, legs: others)
    }

    /// Checks a trip after some bookings were moved to other flights. Nil unless the trip has a group, and a
    /// passenger's flights are out of order.
    /// - Parameter moved: the request ids of the moved bookings.
    init?(_ trip: Trip, afterMoving moved: Set<String>) {
        let seats = trip.seated.compactMap { booking -> TripLeg.Seat? in
            guard let leg = TripLeg(booking) else { return nil }
            let sold = trip.soldDeparture(of: booking) ?? leg.departsAt
            return (booking.passengerName, leg, sold, moved.contains(booking.requestID))
        }
        guard !TripLeg.outOfOrder(seats).isEmpty, let group = trip.bookings.first?.groupID else { return nil }
        self.init(groupID: group, legs: Set(seats.filter { !$0.isMoved }.map(\.leg)))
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
