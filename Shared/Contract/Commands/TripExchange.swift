/// The command `trip.exchange`: replaces confirmed bookings of a trip with new bookings, either all or none.
public struct TripExchange: Encodable, Sendable, Equatable {
    /// A request, and the booking that the request replaces.
    public struct Replacement: Encodable, Sendable, Equatable {
        /// The `request_id` of the booking to cancel.
        public let replaces: String
        /// The new booking.
        public let request: ReceivedRequest

        /// Replaces a booking. booking-intake validates the request.
        public init(of requestID: String, with request: BookingRequest) {
            self.init(replaces: requestID, request: ReceivedRequest(unchecked: request))
        }

        init(replaces: String, request: ReceivedRequest) {
            self.replaces = replaces
            self.request = request
        }

        /// Writes the request's fields and `replaces` into one object.
        public func encode(to encoder: any Encoder) throws {
            try request.contents.request.encode(to: encoder)
            var container = encoder.container(keyedBy: FieldName.self)
            try container.encode(replaces, forKey: FieldName(stringValue: "replaces"))
        }

        /// The names in an object that have no effect.
        static func ignoredNames(in object: JSON.Object) -> [String] {
            BookingRequest.ignoredNames(in: object).filter { Spellings.folded($0) != Spellings.folded("replaces") }
        }
    }

    /// 1 to 50 replacements, in the order in which they take seats.
    public let requests: [Replacement]

    /// Whether each new booking keeps the base fare and the tax of the replaced booking, also after the sale has ended.
    /// Use it to add or remove a pet. The requests may then name no other flight or destination, and no hold.
    public var keepsFare = false

    /// An exchange to send. The ids of the new requests are its idempotency key.
    public init(requests: [Replacement]) { self.requests = requests }

    /// An exchange that can keep the fare: see ``keepsFare``.
    public init(requests: [Replacement], keepsFare: Bool) {
        self.requests = requests
        self.keepsFare = keepsFare
    }

    static let fieldNames = ["requests", "keep_fare"]

    /// Writes `keep_fare` only if it is set.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        try container.encode(requests, forKey: FieldName(stringValue: "requests"))
        if keepsFare { try container.encode(true, forKey: FieldName(stringValue: "keep_fare")) }
    }

    /// Reads a body. As in a group, a request with other problems than its ids is rejected later.
    public static func read(_ body: [UInt8]) throws(CommandError) -> TripExchange {
        var fields = try Fields.of(body, named: fieldNames)
        let objects = fields.required("requests", .objects(BookingGroup.sizes, each: "like a booking.request"))
        var requests: [Replacement] = []
        for (index, object) in (objects ?? []).enumerated() {
            var member = Fields(object, named: ["request_id", "replaces"])
            _ = member.required("request_id", Rules.requestID)
            if let replaces = member.required("replaces", Rules.requestID) {
                if requests.contains(where: { $0.replaces == replaces }) {
                    member.report("replaces", "names the same booking as an earlier request", .notAllowed)
                }
                requests.append(Replacement(replaces: replaces, request: ReceivedRequest(object)))
            }
            fields.report(member.problems, in: "requests[\(index)]")
        }
        let keepsFare = fields.optional("keep_fare", Rules.flag) ?? false
        return try fields.result(TripExchange(requests: requests, keepsFare: keepsFare))
    }
}

/// The reply to `trip.exchange`.
public struct ExchangeAnswer: Codable, Sendable, Equatable {
    /// The trip's group; absent for a trip without a group.
    public let groupID: String?
    /// The new bookings, in the order of the requests. If they are rejected, the trip is unchanged, unless the airline
    /// has cancelled their flight while they were pending.
    public let bookings: [GroupAnswer.Line]
    /// The trip, if a passenger's flights are now out of order; otherwise absent.
    public let brokenTrips: [BrokenTrip]?
    /// The fields of the exchange and of its requests that had no effect; absent if there are none.
    public let ignored: [String]?

    package init(groupID: String?, bookings: [GroupAnswer.Line], brokenTrip: BrokenTrip?, ignored: [String]) {
        self.groupID = groupID
        self.bookings = bookings
        brokenTrips = brokenTrip.map { [$0] }
        self.ignored = ignored.isEmpty ? nil : UnknownFields.listed(ignored)
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case brokenTrips = "broken_trips"
        case bookings, ignored
    }
}
