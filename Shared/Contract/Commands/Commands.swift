/// The command `booking.cancel`.
public struct BookingCancel: Encodable, Sendable, Equatable {
    /// The booking to cancel.
    public let requestID: String

    /// Checks nothing: ``read(_:)`` does.
    public init(requestID: String) {
        self.requestID = requestID
    }

    /// Reads a body; it is unreadable without a usable request_id.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> BookingCancel {
        BookingCancel(requestID: try Fields.requestID(in: JSON.object(body), among: fieldNames))
    }

    static let fieldNames = ["request_id"]

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
    }
}

/// The command `destination.set`: registers or changes a destination.
public struct DestinationSet: TableMessage {
    /// In NFC, 1 to 100 code points as it was sent; case matters.
    public var destination = ""
    /// In minor units, within ``Contract/amounts``.
    public var baseFare = 0
    /// In minor units, within ``Contract/amounts``.
    public var tax = 0
    /// In minor units, within ``Contract/amounts``.
    public var petTax = 0
    /// Orders the changes, from 0 to the largest Int64; nil if none was sent. A change is superseded unless its
    /// revision is greater than the stored one.
    public var revision: Int?
    /// The IANA name of the time zone; nil keeps the stored zone. An unusable value is ignored.
    public var timeZone: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(destination: String, baseFare: Int, tax: Int, petTax: Int, revision: Int? = nil) {
        self.destination = destination
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.revision = revision
    }

    /// Its fields.
    public static let fields = [
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("base_fare", required: \Self.baseFare, Rules.amount),
        MessageField("tax", required: \Self.tax, Rules.amount),
        MessageField("pet_tax", required: \Self.petTax, Rules.amount),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("time_zone", lenient: \Self.timeZone, .text(1...64)),
    ]
}

/// The reply to a command, or to a query that failed. A refusal can be thrown.
public struct CommandReply: Codable, Sendable, Equatable, Error {
    /// Why a command was not carried out. Later codes get no case: see ``CommandReply/rawCode``.
    public enum Code: String, Codable, Sendable, CaseIterable {
        /// The body breaks a rule; the problems say which.
        case invalidRequest = "invalid_request"
        case notFound = "not_found"
        /// A rejected booking can't be cancelled.
        case notConfirmed = "not_confirmed"
        case unknownDestination = "unknown_destination"
        case unknownFlight = "unknown_flight"
        case flightCancelled = "flight_cancelled"
        /// The flight goes elsewhere.
        case wrongDestination = "wrong_destination"
        case flightDeparted = "flight_departed"
        case flightFull = "flight_full"
        /// A flight can't have fewer seats than are taken.
        case seatsBelowTaken = "seats_below_taken"
        /// A flight's destination can't change while seats are taken.
        case seatsTaken = "seats_taken"
        /// The id was already used for a request with other contents, or a group contains a known request.
        case requestIDReused = "request_id_reused"
        /// No query answers the question, or it is not understood; see ``CommandReply/suggestions``.
        case notUnderstood = "not_understood"
        /// Too many queries are in progress, or the services that have the data don't reply.
        case unavailable
        /// The state of the dead letter, action or replay does not allow this.
        case wrongState = "wrong_state"
    }

    /// Whether the command has taken effect, or had nothing to change.
    public let ok: Bool
    /// True when an equal or greater revision, or a later command, left nothing to change; else absent.
    public let superseded: Bool?
    /// Why it failed, as on the wire; absent when ok.
    public let rawCode: String?
    /// ``rawCode`` as a case; nil if it is absent or unknown.
    public var code: Code? { rawCode.flatMap(Code.init) }
    /// The same for people; only when not ok.
    public let detail: String?
    /// What is wrong with the body; only with ``Code/invalidRequest``.
    public let problems: [Problem]?
    /// How many passengers `flight.cancel` has moved to another flight.
    public private(set) var moved: Int?
    /// How many bookings `flight.cancel` has cancelled or rejected.
    public private(set) var cancelled: Int?
    /// The held seats of the `move_to` flight, which `flight.cancel` cannot use; absent if there are none.
    public package(set) var seatsHeld: Int?
    /// The trips that `flight.cancel` or `flight.schedule` breaks, as many as fit; absent if there are none.
    public package(set) var brokenTrips: [BrokenTrip]?
    /// How many broken trips did not fit into the reply; absent if all are listed.
    public package(set) var moreBrokenTrips: Int?
    /// How many bookings `customer.forget` has erased.
    public private(set) var bookings: Int?
    /// The dead letters that are about the bookings of `customer.forget`, or still contain its address.
    public private(set) var letters: [String]?
    /// The request ids of the bookings of `customer.forget` whose flights are still to come.
    public package(set) var upcoming: [String]?
    /// The request ids of the pending bookings that `customer.forget` has left.
    public package(set) var pending: [String]?
    /// True when the command had taken effect before, so that nothing changed; else absent.
    public private(set) var repeated: Bool?
    /// The command's fields that had no effect; absent if there are none, or the command failed.
    public private(set) var ignored: [String]?
    /// Up to three questions that can be answered, the nearest first; only with ``Code/notUnderstood``.
    public private(set) var suggestions: [String]?
    /// With `not_confirmed`: the `request_id` of the booking that has replaced the named booking.
    public package(set) var replacedBy: String?

    /// The same reply with more ``ignored`` fields. A refusal stays as it is.
    ///
    /// It lists at most 20 names, each cut to 64 code points, so that it fits into a message.
    public func ignoring(_ fields: [String]) -> CommandReply {
        guard ok, !fields.isEmpty else { return self }
        var reply = self
        reply.ignored = UnknownFields.listed((ignored ?? []) + fields)
        return reply
    }

    /// The reply to `flight.cancel`.
    public static func cancelled(moved: Int, cancelled: Int) -> CommandReply {
        var reply = done
        reply.moved = moved
        reply.cancelled = cancelled
        return reply
    }

    /// The reply to `customer.forget`.
    public static func forgotten(bookings: Int, letters: [String]) -> CommandReply {
        var reply = done
        reply.bookings = bookings
        reply.letters = letters
        return reply
    }

    /// `{"ok": true}`
    public static let done = CommandReply(ok: true, superseded: nil, rawCode: nil, detail: nil, problems: nil)
    /// `{"ok": true, "superseded": true}`
    public static let superseded = CommandReply(ok: true, superseded: true, rawCode: nil, detail: nil, problems: nil)
    /// `{"ok": true, "repeated": true}`
    public static let repeated = CommandReply(
        ok: true, superseded: nil, rawCode: nil, detail: nil, problems: nil, repeated: true)
    /// The refusal of personal data for a booking that `customer.forget` has emptied. Its ``rawCode`` is `erased`.
    public static let erased = CommandReply(
        ok: false, superseded: nil, rawCode: "erased", detail: "the passenger's data has been erased", problems: nil)

    /// `{"ok": false, "code", "detail"}`
    public static func failed(_ code: Code, _ detail: String? = nil) -> CommandReply {
        CommandReply(ok: false, superseded: nil, rawCode: code.rawValue, detail: detail, problems: nil)
    }

    package static func refused(_ refusal: SaleRefusal, _ detail: String) -> CommandReply {
        CommandReply(ok: false, superseded: nil, rawCode: refusal.rawValue, detail: detail, problems: nil)
    }

    /// `{"ok": false, "code": "not_understood", "detail", "suggestions"}`
    public static func notUnderstood(_ detail: String, suggestions: [String]) -> CommandReply {
        var reply = failed(.notUnderstood, detail)
        reply.suggestions = suggestions
        return reply
    }

    /// `{"ok": false, "code": "invalid_request", "detail", "problems"}`
    public static func invalid(_ problems: [Problem]) -> CommandReply {
        let detail = problems.map { "\($0.field) \($0.problem)" }.joined(separator: "; ")
        return CommandReply(
            ok: false, superseded: nil, rawCode: Code.invalidRequest.rawValue, detail: detail, problems: problems)
    }

    private enum CodingKeys: String, CodingKey {
        case ok, superseded
        case rawCode = "code"
        case detail, problems, moved, cancelled, bookings, letters, upcoming, pending, repeated, ignored, suggestions
        case seatsHeld = "seats_held"
        case replacedBy = "replaced_by"
        case brokenTrips = "broken_trips"
        case moreBrokenTrips = "more_broken_trips"
    }
}

/// The reply to a query.
public enum Answer<Value: Decodable & Sendable>: Decodable, Sendable {
    case answered(Value)
    /// A reply with `"ok": false`.
    case failed(CommandReply)

    private enum CodingKeys: String, CodingKey { case ok }

    /// Recognises a ``CommandReply`` by `ok`, which results do not have.
    public init(from decoder: any Decoder) throws {
        let ok = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent(Bool.self, forKey: .ok)
        self = ok == false ? .failed(try CommandReply(from: decoder)) : .answered(try Value(from: decoder))
    }
}
