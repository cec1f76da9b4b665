/// The reply to a successful `seats.hold`, with the held fares and the time at which the hold expires.
public struct HoldAnswer: Codable, Sendable, Equatable {
    /// The held seats of one flight. Amounts are for one seat, in minor units.
    public struct Leg: Codable, Sendable, Equatable {
        /// The id of the flight on which the seats are held.
        public let flightID: String
        /// The number of held seats.
        public let seats: Int
        /// The flight's destination, which a request for these seats must name; nil if release 0.6 or earlier has
        /// granted the hold.
        public let destination: String?
        /// The flight's departure time when the hold was granted; nil if release 0.5 has granted the hold.
        public let departsAt: Timestamp?
        /// The guaranteed fare of one seat before discount and taxes, in minor units.
        public let baseFare: Int
        /// The guaranteed tax on one seat, in minor units.
        public let tax: Int
        /// The guaranteed additional tax for a passenger with a pet, in minor units.
        public let petTax: Int
        /// The amount that the promotion deducts from one seat, in minor units; nil if release 0.5 has granted the
        /// hold.
        public let promotionDiscount: Int?
        /// The IANA name of the origin's time zone; nil if none is set.
        public var originTimeZone: String?
        /// The IANA name of the destination's time zone; nil if none is set.
        public var destinationTimeZone: String?

        package init(flightID: String, seats: Int, destination: String, departsAt: Timestamp, fare: FareAmounts) {
            self.flightID = flightID
            self.seats = seats
            self.destination = destination
            self.departsAt = departsAt
            baseFare = fare.baseFare
            tax = fare.tax
            petTax = fare.petTax
            promotionDiscount = fare.discount
        }

        package var fare: FareAmounts {
            FareAmounts(baseFare: baseFare, tax: tax, petTax: petTax, discount: promotionDiscount)
        }

        /// Returns the price of one held seat. Send its total as the request's ``BookingRequest/expectedTotal``.
        public func price(hasPet: Bool = false, hasPromotion: Bool = false) -> Price {
            fare.price(hasPet: hasPet, hasPromotion: hasPromotion)
        }

        private enum CodingKeys: String, CodingKey {
            case flightID = "flight_id"
            case seats
            case destination
            case departsAt = "departs_at"
            case baseFare = "base_fare"
            case tax
            case petTax = "pet_tax"
            case promotionDiscount = "promotion_discount"
            case originTimeZone = "origin_time_zone"
            case destinationTimeZone = "destination_time_zone"
        }
    }

    /// Always true, because a refused hold gets a ``CommandReply`` instead.
    public private(set) var ok = true
    /// The time at which the unused seats become free again, by the database's clock.
    public let expiresAt: Timestamp
    /// The held seats of each flight, in the order of the command.
    public let flights: [Leg]

    package init(expiresAt: Timestamp, flights: [Leg]) {
        self.expiresAt = expiresAt
        self.flights = flights
    }

    private enum CodingKeys: String, CodingKey {
        case ok
        case expiresAt = "expires_at"
        case flights
    }
}
