/// The command `trip.exchange`, which replaces bookings of a trip with new bookings: either all of them or none. Use
/// it for any change that affects the price, and to rebook a passenger whose flight was cancelled. The reply is an
/// ``ExchangeAnswer``.
public struct TripExchange: Encodable, Sendable, Equatable {
    /// A new request, paired with the booking that it replaces.
    public struct Replacement: Encodable, Sendable, Equatable {
        /// The request id of the confirmed booking to cancel, or of a booking that has lost its seat with its flight.
        public let replaces: String
        /// The request for the new booking, which needs a new request id. If it has no flight, phone number, language,
        /// pet or promotion, it keeps that of the replaced booking.
        public let request: ReceivedRequest

        /// Pairs the request id of an existing booking with its replacement. The request is validated by
        /// booking-intake, not by this initializer.
        public init(of requestID: String, with request: BookingRequest) {
            self.init(replaces: requestID, request: ReceivedRequest(unchecked: request))
        }

        init(replaces: String, request: ReceivedRequest) {
            self.replaces = replaces
            self.request = request
        }

        /// Encodes the request's fields and `replaces` as a single object.
        public func encode(to encoder: any Encoder) throws {
            try request.contents.request.encode(to: encoder)
            var container = encoder.container(keyedBy: FieldName.self)
            try container.encode(replaces, forKey: FieldName(stringValue: "replaces"))
        }
    }

    /// The 1 to 50 replacements, in the order in which they take seats.
    public let requests: [Replacement]

    /// Whether each new booking keeps the base fare and the tax of the replaced booking, even after the sale has ended.
    /// Use it to add or remove a pet. The requests must then keep their flight and destination, and must not name a
    /// hold. Only the airline can keep the amounts of a booking that has lost its seat, on any flight of its route.
    public var keepsFare = false

    /// If false, an unknown booking is `not_found` at once. By default, the command waits for the booking's request.
    public var waitForRequest: Bool?

    /// The problems of the unknown fields beside ``requests``. They refuse the exchange, unless it is a duplicate.
    package private(set) var problems: [Problem] = []

    /// Creates an exchange at current prices. The request ids of the new requests are its idempotency key.
    public init(requests: [Replacement]) { self.requests = requests }

    /// Creates an exchange that keeps the fares of the replaced bookings if `keepsFare` is true.
    public init(requests: [Replacement], keepsFare: Bool) {
        self.requests = requests
        self.keepsFare = keepsFare
    }

    static let fieldNames = ["requests", "keep_fare", "wait_for_request"]

    /// Encodes the field `requests`, and the options that are set.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        try container.encode(requests, forKey: FieldName(stringValue: "requests"))
        if keepsFare { try container.encode(true, forKey: FieldName(stringValue: "keep_fare")) }
        try container.encodeIfPresent(waitForRequest, forKey: FieldName(stringValue: "wait_for_request"))
    }

    /// Parses a message body. A request with invalid fields stays in the exchange, so that booking-intake can reject
    /// all requests together.
    /// - Throws: ``CommandError`` if the list or an id is invalid, or if a booking is replaced twice.
    package static func read(_ body: [UInt8]) throws(CommandError) -> TripExchange {
        var fields = try Fields.of(body, named: fieldNames)
        let objects = fields.required("requests", .objects(BookingGroup.sizes, each: "like a booking.request"))
        var requests: [Replacement] = []
        for (index, object) in (objects ?? []).enumerated() {
            var member = Fields(object, named: BookingRequest.fieldNames + ["replaces"])
            _ = member.required("request_id", Rules.requestID)
            if let replaces = member.required("replaces", Rules.requestID) {
                if requests.contains(where: { $0.replaces == replaces }) {
                    member.report("replaces", "names the same booking as an earlier request", .notAllowed)
                }
                let request = ReceivedRequest(object, besides: ["replaces"])
                requests.append(Replacement(replaces: replaces, request: request))
            }
            try DryRun.refuse(in: object, unknown: member.unknown, prefix: "requests[\(index)].")
            if !member.problems.isEmpty { fields.report(member.allProblems, in: "requests[\(index)]") }
        }
        var exchange = TripExchange(requests: requests, keepsFare: fields.optional("keep_fare", Rules.flag) ?? false)
        exchange.waitForRequest = fields.optional("wait_for_request", Rules.flag)
        exchange.problems = try fields.unknownMembersOfValidMessage()
        return exchange
    }
}

/// The reply to `trip.exchange`, with the status of each new booking. A rejected exchange also gets this reply.
public struct ExchangeAnswer: Codable, Sendable, Equatable {
    /// The id of the trip's group; nil for a trip without a group.
    public let groupID: String?
    /// The new bookings, in the order of the requests. If they are rejected, the trip is unchanged, unless the airline
    /// has cancelled their flight while they were pending.
    public let bookings: [GroupAnswer.Line]
    /// A list with this trip if the exchange has put a passenger's flights out of order; otherwise nil.
    public let brokenTrips: [BrokenTrip]?

    package init(groupID: String?, bookings: [GroupAnswer.Line], brokenTrip: BrokenTrip?) {
        self.groupID = groupID
        self.bookings = bookings
        brokenTrips = brokenTrip.map { [$0] }
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case brokenTrips = "broken_trips"
        case bookings
    }
}
