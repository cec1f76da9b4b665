/// The reply to a `seats.hold` that has succeeded.
public struct HoldAnswer: Codable, Sendable, Equatable {
    /// The held seats of one flight. Amounts are for one seat, in minor units.
    public struct Leg: Codable, Sendable, Equatable {
        /// The flight.
        public let flightID: String
        /// The number of held seats.
        public let seats: Int
        /// The flight's destination, which a request for these seats must name; nil if release 0.6 or earlier has
        /// granted the hold.
        public let destination: String?
        /// The departure at the time of the hold; nil if release 0.5 has granted the hold.
        public let departsAt: Timestamp?
        /// The held fare.
        public let baseFare: Int
        /// The held tax.
        public let tax: Int
        /// The held tax for a pet.
        public let petTax: Int
        /// The amount that a promotion deducts; nil if release 0.5 has granted the hold.
        public let promotionDiscount: Int?
        /// The IANA name of the origin's time zone, if one is set.
        public var originTimeZone: String?
        /// The IANA name of the destination's time zone, if one is set.
        public var destinationTimeZone: String?

        package init(flightID: String, seats: Int, destination: String, departsAt: Timestamp, fare: FareAmounts) {
            self.flightID = flightID
            self.seats = seats
            self.destination = destination
            self.departsAt = departsAt
            baseFare = fare.baseFare
            tax = fare.tax
            petTax = fare.petTax
            promotionDiscount = fare.price(hasPromotion: true).discount
        }

        /// The price of one held seat. Send its total as the request's `expected_total`.
        public func price(hasPet: Bool = false, hasPromotion: Bool = false) -> Price {
            Price.of(baseFare: baseFare, tax: tax, petTax: petTax, hasPet: hasPet, hasPromotion: hasPromotion)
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

    /// Always true. A refusal is a ``CommandReply``.
    public private(set) var ok = true
    /// When the unused seats are free again.
    public let expiresAt: Timestamp
    /// In the order of the command.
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
