/// A flight with its schedule, seats and price. It is the reply to `query.flight`, and an element of a ``FlightList``.
public struct Flight: Codable, Sendable, Equatable {
    /// The state of a flight.
    public struct Status: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// The departure time is in the future.
        public static let scheduled: Self = "scheduled"
        /// The departure time has passed.
        public static let departed: Self = "departed"
        /// The flight was cancelled. It keeps this status after its departure time.
        public static let cancelled: Self = "cancelled"
    }

    /// The id by which requests and holds name the flight.
    public let flightID: String
    /// The destination's name, normalised to Unicode NFC.
    public let destination: String
    /// The current departure time. Show it in ``originTimeZone``.
    public let departsAt: Timestamp
    /// The capacity of the flight, including the taken and held seats.
    public let seats: Int
    /// The number of seats that confirmed and pending bookings have taken.
    public let seatsTaken: Int
    /// The flight's state.
    public private(set) var status: Status?
    /// The place of departure in Unicode NFC; nil if the flight has no origin.
    public var origin: String?
    /// The arrival time; nil if the flight has none.
    public var arrivesAt: Timestamp?
    /// The flight's own fare, in minor units; nil if the tariff's or the destination's fare applies.
    public var baseFare: Int?
    /// The flight's own tax, in minor units; nil if the tariff's or the destination's tax applies.
    public var tax: Int?
    /// The flight's own pet tax, in minor units; nil if the tariff's or the destination's pet tax applies.
    public var petTax: Int?
    /// The time at which the sale ends; nil if it ends at departure.
    public var saleEndsAt: Timestamp?
    /// The number of unused seats in valid holds.
    public var seatsHeld: Int?
    /// The number of seats that are neither taken nor held.
    public var seatsFree: Int?
    /// The present price of one seat without pet and promotion, in minor units; nil if the flight has no price yet.
    public var totalPrice: Int?
    /// The IANA name of the origin's time zone; nil if none is set.
    public var originTimeZone: String?
    /// The IANA name of the destination's time zone; nil if none is set.
    public var destinationTimeZone: String?

    /// The values that `flight.schedule` can change.
    package var terms: SaleTerms { FlightSchedule(flightID: flightID).terms(after: self) }

    /// Creates a flight with a status. The other optional properties are nil.
    public init(
        flightID: String, destination: String, departsAt: Timestamp, seats: Int, seatsTaken: Int, status: Status
    ) {
        self.init(
            flightID: flightID, destination: destination, departsAt: departsAt, seats: seats, seatsTaken: seatsTaken)
        self.status = status
    }

    /// Creates a flight in which the status and all other optional properties are nil.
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
        case status
        case origin
        case arrivesAt = "arrives_at"
        case baseFare = "base_fare"
        case tax
        case petTax = "pet_tax"
        case saleEndsAt = "sale_ends_at"
        case seatsHeld = "seats_held"
        case seatsFree = "seats_free"
        case totalPrice = "total_price"
        case originTimeZone = "origin_time_zone"
        case destinationTimeZone = "destination_time_zone"
    }
}
