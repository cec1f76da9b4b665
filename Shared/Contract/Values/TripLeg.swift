/// One flight of a trip.
package struct TripLeg: Codable, Hashable, Sendable {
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

    /// Whether two different flights overlap in time, so that nobody can take both.
    package func overlaps(_ other: TripLeg) -> Bool {
        !endsBefore(other) && !other.endsBefore(self) && flightID != other.flightID
    }

    /// A passenger's seat on a leg. `sold` is the departure time with which the leg was first sold, and determines the
    /// leg's position in the trip. `isMoved` is true if the passenger has just been moved to this flight.
    package typealias Seat = (passenger: String?, leg: TripLeg, sold: Timestamp, isMoved: Bool)

    /// Returns the pairs of legs that a passenger can no longer take in the order in which they were sold. Only pairs
    /// with a moved leg are checked. Seats belong to the same passenger if they have the same name.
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

    private enum CodingKeys: String, CodingKey {
        case flightID = "flight_id"
        case departsAt = "departs_at"
        case arrivesAt = "arrives_at"
    }
}
