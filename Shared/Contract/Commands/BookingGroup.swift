/// The command `booking.group`, which books several requests together: either all of them or none. The reply is a
/// ``GroupAnswer``.
public struct BookingGroup: Encodable, Sendable, Equatable {
    /// The permitted number of requests in a group.
    public static let sizes = 1...50

    /// The idempotency key of the group: 1 to 64 characters of `A–Z a–z 0–9 . _ -`.
    public let groupID: String
    /// The requests, in the order in which they take seats.
    public let requests: [ReceivedRequest]
    /// The problems of the unknown fields beside ``requests``. They refuse the group, unless it is a duplicate.
    package private(set) var problems: [Problem] = []

    static let fieldNames = ["group_id", "requests"]

    /// Parses a message body. A request with invalid fields stays in the group, so that booking-intake can reject all
    /// requests together.
    /// - Throws: ``CommandError`` if the group id or the list is invalid, or if a request has no valid `request_id`.
    package static func read(_ body: [UInt8]) throws(CommandError) -> BookingGroup {
        var fields = try Fields.of(body, named: fieldNames)
        let groupID = fields.required("group_id", Rules.requestID)
        let objects = fields.required("requests", .objects(sizes, each: "like a booking.request"))
        var requests: [ReceivedRequest] = []
        for (index, object) in (objects ?? []).enumerated() {
            var member = Fields(object, named: BookingRequest.fieldNames)
            if member.required("request_id", Rules.requestID) != nil {
                let request = ReceivedRequest(object)
                requests.append(request)
                try DryRun.refuse(in: object, unknown: request.problems, prefix: "requests[\(index)].")
            } else {
                fields.report(member.allProblems, in: "requests[\(index)]")
            }
        }
        let unknown = try fields.unknownMembersOfValidMessage()
        return BookingGroup(groupID: groupID ?? "", requests: requests, problems: unknown)
    }

    /// A stable hash of the requests and their order.
    public var contentHash: Int {
        var hash = ContentHash()
        for request in requests {
            hash.add(request.requestID)
            hash.add(String(request.contentHash))
        }
        return hash.value
    }

    /// Encodes the fields `group_id` and `requests`.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        try container.encode(groupID, forKey: FieldName(stringValue: "group_id"))
        try container.encode(requests.map(\.contents.request), forKey: FieldName(stringValue: "requests"))
    }
}

extension BookingGroup {
    /// Creates a group of 1 to 50 requests. The requests are validated by booking-intake, not by this initializer.
    public init(groupID: String, requests: [BookingRequest]) {
        self.init(groupID: groupID, requests: requests.map(ReceivedRequest.init(unchecked:)))
    }
}

/// The reply to `booking.group`, with the status of each booking. A rejected group also gets this reply.
public struct GroupAnswer: Codable, Sendable, Equatable {
    /// The state of one booking of a group or an exchange.
    public struct Line: Codable, Sendable, Equatable {
        /// The request id, which identifies the booking in commands and queries.
        public let requestID: String
        /// The number that Caramelo has assigned to the booking.
        public package(set) var bookingNumber: Int?
        /// The booking's current status.
        public let status: BookingLine.Status
        /// The total price in minor units; nil unless the booking was confirmed.
        public let totalPrice: Int?
        /// Why the request was rejected, or why the booking was cancelled without a request to cancel it; otherwise nil.
        public let reason: BookingOutcome.Reason?
        /// The actual total price in minor units, which is not the agreed price; nil unless the reason is `price_changed`.
        public package(set) var currentTotal: Int?
        /// The invalid fields of the request, as in ``BookingOutcome/problems``. If the problems of all requests do not
        /// fit into a message, the last lines have none; fetch those with a ``BookingQuery``.
        public package(set) var problems: [Problem]?

        /// Creates a line without a booking number and without problems.
        public init(requestID: String, status: BookingLine.Status, totalPrice: Int?, reason: BookingOutcome.Reason?) {
            self.requestID = requestID
            self.status = status
            self.totalPrice = totalPrice
            self.reason = reason
        }

        private enum CodingKeys: String, CodingKey {
            case requestID = "request_id"
            case bookingNumber = "booking_number"
            case status
            case totalPrice = "total_price"
            case reason
            case currentTotal = "current_total"
            case problems
        }
    }

    /// The id of the group, as in the command.
    public let groupID: String
    /// The publisher that owns the bookings, which is `unknown` if the command named none.
    public package(set) var publisher: String?
    /// The bookings, in the order of the requests.
    public let bookings: [Line]

    /// Creates a reply without a publisher.
    public init(groupID: String, bookings: [Line]) {
        self.groupID = groupID
        self.bookings = bookings
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case publisher, bookings
    }
}

/// The command `booking.group_cancel`, which cancels all bookings of a group in one transaction.
public struct GroupCancel: TableMessage {
    /// The ``BookingGroup/groupID`` of the group to cancel.
    public var groupID = ""
    /// As ``BookingCancel/force``. Without it, a group with any flown booking is refused as a whole.
    public var force: Bool?

    /// Creates an empty command. Set ``groupID`` before you send it.
    public init() {}

    /// Creates a command that cancels the group with this id.
    public init(groupID: String, force: Bool? = nil) {
        self.groupID = groupID
        self.force = force
    }

    package static let fields = [
        MessageField("group_id", required: \Self.groupID, Rules.groupID),
        MessageField("force", \Self.force, Rules.forcedCancellation),
    ]
}
