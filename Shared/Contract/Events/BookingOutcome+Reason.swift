extension BookingOutcome {
    /// Why a request was rejected, or why a booking was cancelled without a request to cancel it.
    public struct Reason: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// A field of the request is invalid; ``BookingOutcome/problems`` has the details.
        public static let invalidRequest: Self = "invalid_request"
        /// The request was processed after its `expires_at`.
        public static let expired: Self = "expired"
        /// The destination is not registered.
        public static let unknownDestination: Self = "unknown_destination"
        /// The request has `unless_seated`, and a passenger of its name and age has a seat on the flight.
        public static let alreadySeated: Self = "already_seated"
        /// The passenger has already used the request's hold on this flight.
        public static let holdUsed: Self = "hold_used"
        /// The flight is not scheduled.
        public static let unknownFlight: Self = "unknown_flight"
        /// The flight was cancelled. This is also the reason of the cancellations that `flight.cancel` causes.
        public static let flightCancelled: Self = "flight_cancelled"
        /// The flight has a different destination than the request.
        public static let wrongDestination: Self = "wrong_destination"
        /// The flight has departed.
        public static let flightDeparted: Self = "flight_departed"
        /// The flight's sale has ended, or the flight has no price yet.
        public static let saleClosed: Self = "sale_closed"
        /// The flight has no free seat.
        public static let flightFull: Self = "flight_full"
        /// The request claims the promotion, but the airline offers none for this sale or to this publisher.
        public static let noPromotion: Self = "no_promotion"
        /// The price is not the agreed price; ``BookingOutcome/currentTotal`` has the actual price.
        public static let priceChanged: Self = "price_changed"
        /// Another request of the same group or exchange cannot be booked.
        public static let group: Self = "group"
        /// The booking was cancelled because a ``TripExchange`` has replaced it.
        public static let exchanged: Self = "exchanged"

        /// The reasons for a rejection that this release knows, in the order of the checks.
        package static let rejections: [Self] = [
            .invalidRequest, .expired, .unknownDestination, .alreadySeated, .holdUsed, .unknownFlight,
            .flightCancelled, .wrongDestination, .flightDeparted, .saleClosed, .flightFull, .noPromotion, .priceChanged,
            .group,
        ]

        /// Whether a registered flight was checked, and could not be sold as requested.
        package var concernsKnownFlight: Bool {
            [
                .alreadySeated, .holdUsed, .flightCancelled, .wrongDestination, .flightDeparted, .saleClosed,
                .flightFull, .noPromotion, .priceChanged,
            ].contains(self)
        }

        /// The reason that rejects a request where this code would refuse a command.
        package init(_ code: CommandReply.Code) { self.init(rawValue: code.rawValue) }
    }
}
