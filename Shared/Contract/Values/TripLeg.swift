/// One flight of a trip.
package struct TripLeg: Hashable, Sendable {
    package let flightID: String
    package let departsAt: Timestamp
    package let arrivesAt: Timestamp?

    package init(flightID: String, departsAt: Timestamp, arrivesAt: Timestamp?) {
        self.flightID = flightID
        self.departsAt = departsAt
        self.arrivesAt = arrivesAt
    }

    package init(_ flight: Flight) {
        self.init(flightID: flight.flightID, departsAt: flight.departsAt, arrivesAt: flight.arrivesAt)
    }

    package func endsBefore(_ next: TripLeg) -> Bool { (arrivesAt ?? departsAt) < next.departsAt }

    /// A passenger's seat on a leg.
    /// - `sold`: the departure with which the leg was first sold, which tells its place in the trip.
    /// - `isMoved`: whether the passenger has just got this flight.
    package typealias Seat = (passenger: String?, leg: TripLeg, sold: Timestamp, isMoved: Bool)

    /// The pairs of a moved leg and another leg that a passenger can no longer take in the order in which they were
    /// sold. The seats of one passenger are those with the same name.
    package static func outOfOrder(_ seats: [Seat]) -> [(earlier: TripLeg, later: TripLeg)] {
        let passengers = Dictionary(grouping: seats) { $0.passenger?.lowercased() }
        return seats.flatMap { earlier in
            passengers[earlier.passenger?.lowercased(), default: []].filter { later in
                let isEitherMoved = earlier.isMoved || later.isMoved
                return isEitherMoved && earlier.sold < later.sold
                    && earlier.leg.flightID != later.leg.flightID && !earlier.leg.endsBefore(later.leg)
            }.map { (earlier.leg, $0.leg) }
        }
    }
}
