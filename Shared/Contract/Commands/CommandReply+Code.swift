extension CommandReply {
    /// The reason for a refusal.
    public struct Code: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// A field is invalid or unknown; ``CommandReply/problems`` has the details.
        public static let invalidRequest: Self = "invalid_request"
        /// The subject of the message does not exist, or belongs to another publisher.
        public static let notFound: Self = "not_found"
        /// The booking's state does not allow the command, usually because it was rejected, cancelled or replaced.
        public static let notConfirmed: Self = "not_confirmed"
        /// The passenger's personal data has been erased.
        public static let erased: Self = "erased"
        /// The destination is not registered.
        public static let unknownDestination: Self = "unknown_destination"
        /// The flight is not scheduled.
        public static let unknownFlight: Self = "unknown_flight"
        /// The flight was cancelled.
        public static let flightCancelled: Self = "flight_cancelled"
        /// The flight has a different destination.
        public static let wrongDestination: Self = "wrong_destination"
        /// The new flight has a different origin than the booking's flight.
        public static let wrongOrigin: Self = "wrong_origin"
        /// The flight has departed.
        public static let flightDeparted: Self = "flight_departed"
        /// The flight's sale has ended, or the flight has no price yet.
        public static let saleClosed: Self = "sale_closed"
        /// The flight has too few free seats.
        public static let flightFull: Self = "flight_full"
        /// The new flight costs more than the booking. Use a ``TripExchange`` instead.
        public static let priceChanged: Self = "price_changed"
        /// The publisher would hold more seats than its terms or the setting `HOLD_MAX_SEATS` allow.
        public static let tooManyHolds: Self = "too_many_holds"
        /// The flight would have fewer seats than are taken or held.
        public static let seatsBelowTaken: Self = "seats_below_taken"
        /// A flight's destination or origin cannot change while seats are taken or held.
        public static let seatsTaken: Self = "seats_taken"
        /// The stored flight does not have the values that the command was meant to replace.
        public static let flightChanged: Self = "flight_changed"
        /// The stored tariff is not the revision that the command was meant to replace.
        public static let tariffChanged: Self = "tariff_changed"
        /// The id was already used for a message with different contents, or a group contains a known request.
        public static let requestIDReused: Self = "request_id_reused"
        /// The assistant does not understand the question, or cannot answer it; see ``CommandReply/suggestions``.
        public static let notUnderstood: Self = "not_understood"
        /// Too many queries are in progress, or a service that has the data does not reply. Try again later.
        public static let unavailable: Self = "unavailable"
        /// The state of the dead letter, action or replay does not allow the command.
        public static let wrongState: Self = "wrong_state"
    }
}
