/// The command `booking.group`: books all of its requests, or none.
public struct BookingGroup: Encodable, Sendable, Equatable {
    /// How many requests a group has.
    public static let sizes = 1...50

    /// The idempotency key of the group. It follows the same rule as a `request_id`.
    public let groupID: String
    /// In the order in which they take seats.
    public let requests: [ReceivedRequest]

    static let fieldNames = ["group_id", "requests"]

    /// Reads a body. A request with other problems than its id is rejected later, together with the rest of the group.
    /// - Throws: also if one of the requests has no usable id.
    public static func read(_ body: [UInt8]) throws(CommandError) -> BookingGroup {
        var fields = try Fields.of(body, named: fieldNames)
        let groupID = fields.required("group_id", Rules.requestID)
        let objects = fields.required("requests", .objects(sizes, each: "like a booking.request"))
        var requests: [ReceivedRequest] = []
        for (index, object) in (objects ?? []).enumerated() {
            var member = Fields(object, named: BookingRequest.fieldNames)
            if member.required("request_id", Rules.requestID) != nil {
                requests.append(ReceivedRequest(object))
            } else {
                fields.report(member.problems, in: "requests[\(index)]")
            }
        }
        guard let groupID else { throw .invalid(fields.problems) }
        return try fields.result(BookingGroup(groupID: groupID, requests: requests))
    }

    /// A stable hash of the requests. Releases up to 0.4 recognise a duplicate group by this hash.
    public var contentHash: Int {
        var hash = ContentHash()
        for request in requests {
            hash.add(request.requestID)
            hash.add(String(request.contentHash))
        }
        return hash.value
    }

    /// Writes the id and the requests.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        try container.encode(groupID, forKey: FieldName(stringValue: "group_id"))
        try container.encode(requests.map(\.contents.request), forKey: FieldName(stringValue: "requests"))
    }
}

extension BookingGroup {
    /// A group to send. booking-intake validates the requests.
    public init(groupID: String, requests: [BookingRequest]) {
        self.init(groupID: groupID, requests: requests.map(ReceivedRequest.init(unchecked:)))
    }
}

/// The reply to `booking.group`.
public struct GroupAnswer: Codable, Sendable, Equatable {
    /// A booking of the group.
    public struct Line: Codable, Sendable, Equatable {
        /// The request.
        public let requestID: String
        /// The booking's number; absent in the replies of releases up to 0.5.
        public package(set) var bookingNumber: Int?
        /// What became of it.
        public let status: BookingLine.Status
        /// In minor units; absent unless it was confirmed.
        public let totalPrice: Int?
        /// Why it was rejected, as on the wire; absent unless it was rejected.
        public package(set) var rawReason: String?
        /// The price that differs from the request's `expected_total`; only with the reason `price_changed`.
        public package(set) var currentTotal: Int?
        /// What is wrong with the request; only with the reason `invalid_request`. If the problems of all lines exceed
        /// the size of a message, the last lines have none, and `query.booking` returns them.
        public package(set) var problems: [Problem]?
        /// ``rawReason`` as a case; nil if it is absent or unknown.
        public var reason: BookingOutcome.Reason? { rawReason.flatMap(BookingOutcome.Reason.init) }

        /// A booking as it is now.
        public init(requestID: String, status: BookingLine.Status, totalPrice: Int?, reason: BookingOutcome.Reason?) {
            self.requestID = requestID
            self.status = status
            self.totalPrice = totalPrice
            rawReason = reason?.rawValue
        }

        private enum CodingKeys: String, CodingKey {
            case requestID = "request_id"
            case bookingNumber = "booking_number"
            case status
            case totalPrice = "total_price"
            case rawReason = "reason"
            case currentTotal = "current_total"
            case problems
        }
    }

    /// The group.
    public let groupID: String
    /// In the order of the requests.
    public let bookings: [Line]
    /// The fields of the group and of its requests that had no effect; absent if there are none.
    public package(set) var ignored: [String]?

    /// A group as it is now.
    public init(groupID: String, bookings: [Line]) {
        self.groupID = groupID
        self.bookings = bookings
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case bookings, ignored
    }
}

/// The command `booking.group_cancel`: cancels all bookings of a group.
public struct GroupCancel: TableMessage {
    /// The group to cancel.
    public var groupID = ""

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(groupID: String) { self.groupID = groupID }

    /// Its fields.
    public static let fields = [MessageField("group_id", required: \Self.groupID, Rules.requestID)]
}
