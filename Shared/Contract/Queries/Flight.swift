/// The reply to `query.flight`.
public struct Flight: Codable, Sendable, Equatable {
    /// What became of a flight. Later statuses get no case: see ``Flight/rawStatus``.
    public enum Status: String, Codable, Sendable, CaseIterable {
        /// It is still to come.
        case scheduled
        /// Its departure has passed.
        case departed
        /// `flight.cancel` has ended it. It stays cancelled when its departure passes.
        case cancelled
    }

    /// The flight.
    public let flightID: String
    /// Where it goes, in NFC.
    public let destination: String
    /// The departure.
    public let departsAt: Timestamp
    /// How many seats it has.
    public let seats: Int
    /// How many of them are taken, by pending bookings too.
    public let seatsTaken: Int
    /// Its status, as on the wire; absent in the replies of releases up to 0.3.
    public private(set) var rawStatus: String?
    /// ``rawStatus`` as a case; nil if it is absent or unknown.
    public var status: Status? { rawStatus.flatMap(Status.init) }
    /// Where the flight departs, in NFC.
    public var origin: String?
    /// The arrival.
    public var arrivesAt: Timestamp?
    /// The flight's own fare, in minor units; nil if the destination's fare applies.
    public var baseFare: Int?
    /// The flight's own tax, in minor units; nil if the destination's tax applies.
    public var tax: Int?
    /// When the sale ends; nil if it ends with the departure.
    public var saleEndsAt: Timestamp?
    /// The seats in valid holds. Replies of releases up to 0.4 lack this field and the next two.
    public var seatsHeld: Int?
    /// The seats that are neither taken nor held.
    public var seatsFree: Int?
    /// The price of a seat without pet and promotion, in minor units.
    public var totalPrice: Int?
    /// The IANA name of the origin's time zone, if one is set.
    public var originTimeZone: String?
    /// The IANA name of the destination's time zone, if one is set.
    public var destinationTimeZone: String?

    /// Whether the flight replaces an amount of its destination.
    package var hasOwnFare: Bool { baseFare != nil || tax != nil }

    /// The values that `flight.schedule` can change.
    package var terms: SaleTerms {
        FlightSchedule(flightID: flightID, destination: destination, departsAt: departsAt, seats: seats)
            .terms(after: self)
    }

    /// A flight as it is now.
    public init(
        flightID: String, destination: String, departsAt: Timestamp, seats: Int, seatsTaken: Int, status: Status
    ) {
        self.init(
            flightID: flightID, destination: destination, departsAt: departsAt, seats: seats, seatsTaken: seatsTaken)
        rawStatus = status.rawValue
    }

    /// A flight without a status.
    public init(flightID: String, destination: String, departsAt: Timestamp, seats: Int, seatsTaken: Int) {
        self.flightID = flightID
        self.destination = destination
        self.departsAt = departsAt
        self.seats = seats
        self.seatsTaken = seatsTaken
    }

    private enum CodingKeys: String, CodingKey {
        case flightID = "flight_id"
        case destination
        case departsAt = "departs_at"
        case seats
        case seatsTaken = "seats_taken"
        case rawStatus = "status"
        case origin
        case arrivesAt = "arrives_at"
        case baseFare = "base_fare"
        case tax
        case saleEndsAt = "sale_ends_at"
        case seatsHeld = "seats_held"
        case seatsFree = "seats_free"
        case totalPrice = "total_price"
        case originTimeZone = "origin_time_zone"
        case destinationTimeZone = "destination_time_zone"
    }
}
