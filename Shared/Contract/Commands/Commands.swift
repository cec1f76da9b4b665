/// The command `booking.cancel`, which cancels a booking and frees its seat. A pending booking is cancelled as soon as
/// it is confirmed.
public struct BookingCancel: Encodable, Sendable, Equatable {
    /// The request id of the booking to cancel.
    public let requestID: String

    /// Creates a command that cancels the booking with this request id. The id is not validated here.
    public init(requestID: String) {
        self.requestID = requestID
    }

    /// Parses a message body.
    /// - Throws: ``Unreadable`` if the body is not a JSON object, or has no valid `request_id`.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> BookingCancel {
        BookingCancel(requestID: try Fields.requestID(in: JSON.object(body), among: fieldNames))
    }

    static let fieldNames = ["request_id"]

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
    }
}

/// The command `destination.set`, which registers a destination or changes its fare and taxes. Only operators may send
/// it.
public struct DestinationSet: TableMessage {
    /// The destination's name, 1 to 100 code points. Names are case-sensitive, and are compared in Unicode NFC.
    public var destination = ""
    /// The fare of one seat before discount and taxes, in minor units, within ``Contract/amounts``.
    public var baseFare = 0
    /// The tax on one seat, in minor units, within ``Contract/amounts``.
    public var tax = 0
    /// The additional tax for a passenger with a pet, in minor units, within ``Contract/amounts``.
    public var petTax = 0
    /// The sender's version number of this change, from 0. The command has no effect unless this number is greater than
    /// the stored revision. With nil, a redelivered older command can overwrite a newer command.
    public var revision: Int?
    /// The IANA name of the destination's time zone; nil keeps the stored zone. An unusable value is ignored.
    public var timeZone: String?

    /// Creates an empty command. Set ``destination``, ``baseFare``, ``tax`` and ``petTax`` before you send it.
    public init() {}

    /// Creates a command that sets a destination's fare and taxes, in minor units. The stored time zone is kept.
    public init(destination: String, baseFare: Int, tax: Int, petTax: Int, revision: Int? = nil) {
        self.destination = destination
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.revision = revision
    }

    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    public static let fields = [
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("base_fare", required: \Self.baseFare, Rules.amount),
        MessageField("tax", required: \Self.tax, Rules.amount),
        MessageField("pet_tax", required: \Self.petTax, Rules.amount),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("time_zone", lenient: \Self.timeZone, .text(1...64)),
    ]
}

/// The reply to a command, and the refusal of a command or query. A refusal has ``ok`` set to false, and can be thrown
/// as an error.
public struct CommandReply: Codable, Sendable, Equatable, Error {
    /// The reason for a refusal. Codes that later releases add have no case: see ``CommandReply/rawCode``.
    public enum Code: String, Codable, Sendable, CaseIterable {
        /// A field is invalid; ``CommandReply/problems`` has the details.
        case invalidRequest = "invalid_request"
        /// The subject of the message does not exist, or belongs to another publisher.
        case notFound = "not_found"
        /// The booking is not in a state that allows the command, usually because it was rejected, cancelled or
        /// replaced.
        case notConfirmed = "not_confirmed"
        /// The destination is not registered.
        case unknownDestination = "unknown_destination"
        /// The flight is not scheduled.
        case unknownFlight = "unknown_flight"
        /// The flight was cancelled.
        case flightCancelled = "flight_cancelled"
        /// The flight has a different destination.
        case wrongDestination = "wrong_destination"
        /// The flight has departed.
        case flightDeparted = "flight_departed"
        /// The flight has too few free seats.
        case flightFull = "flight_full"
        /// The flight would have fewer seats than are taken or held.
        case seatsBelowTaken = "seats_below_taken"
        /// A flight's destination or origin cannot change while seats are taken or held.
        case seatsTaken = "seats_taken"
        /// The id was already used for a message with different contents, or a group contains a known request.
        case requestIDReused = "request_id_reused"
        /// The assistant does not understand the question, or cannot answer it; see ``CommandReply/suggestions``.
        case notUnderstood = "not_understood"
        /// Too many queries are in progress, or a service that has the data does not reply. Try again later.
        case unavailable
        /// The state of the dead letter, action or replay does not allow the command.
        case wrongState = "wrong_state"
    }

    /// True if the command has taken effect or had nothing to change; false for a refusal.
    public let ok: Bool
    /// True if nothing changed, because an equal or greater revision or a later command had been applied; otherwise
    /// nil.
    public let superseded: Bool?
    /// The `code` field of a refusal as it was received; nil if the command has succeeded. Compare it with the
    /// constants of `RawCode` in CarameloClient.
    public let rawCode: String?
    /// The case for ``rawCode``; nil if that property is nil, or has a value without a case in this version.
    public var code: Code? { rawCode.flatMap(Code.init) }
    /// An explanation of the refusal for people, whose wording can change in any release; nil if there is none.
    public let detail: String?
    /// The invalid fields of the message; nil unless the code is `invalid_request`.
    public let problems: [Problem]?
    /// The number of passengers that `flight.cancel` has moved to another flight; nil for other commands.
    public private(set) var moved: Int?
    /// The number of bookings that `flight.cancel` has cancelled or rejected; nil for other commands.
    public private(set) var cancelled: Int?
    /// The number of held seats on the `move_to` flights, which `flight.cancel` cannot use; nil if there are none.
    public package(set) var seatsHeld: Int?
    /// The trips whose itinerary the command has broken, as many as fit into the reply; nil if there are none.
    public package(set) var brokenTrips: [BrokenTrip]?
    /// The number of broken trips that did not fit into the reply; nil if all are listed.
    public package(set) var moreBrokenTrips: Int?
    /// The number of bookings that `customer.forget` has erased; nil for other commands.
    public private(set) var bookings: Int?
    /// For `customer.forget`, the ids of the dead letters that concern the erased bookings or still contain the
    /// address.
    public private(set) var letters: [String]?
    /// For `customer.forget`, the request ids of the erased bookings whose flights have not departed.
    public package(set) var upcoming: [String]?
    /// For `customer.forget`, the request ids of the pending bookings, which were not erased. Send the command again
    /// later.
    public package(set) var pending: [String]?
    /// True if nothing changed, because the same command had already been applied; otherwise nil.
    public private(set) var repeated: Bool?
    /// The names of the command's fields that had no effect; nil if there are none, or if the command was refused.
    public private(set) var ignored: [String]?
    /// Up to three questions that the assistant can answer, closest match first; nil unless the code is
    /// `not_understood`.
    public private(set) var suggestions: [String]?
    /// With the code `not_confirmed`, the request id of the booking that has replaced the named booking in an exchange.
    public package(set) var replacedBy: String?

    /// Returns the reply with `fields` added to ``ignored``. A refusal is returned unchanged.
    ///
    /// The list is limited to 20 names of 64 code points each, so that the reply fits into a message.
    public func ignoring(_ fields: [String]) -> CommandReply {
        guard ok, !fields.isEmpty else { return self }
        var reply = self
        reply.ignored = UnknownFields.listed((ignored ?? []) + fields)
        return reply
    }

    /// Returns a successful reply to `flight.cancel`, with the numbers of moved and cancelled bookings.
    public static func cancelled(moved: Int, cancelled: Int) -> CommandReply {
        var reply = done
        reply.moved = moved
        reply.cancelled = cancelled
        return reply
    }

    /// Returns a successful reply to `customer.forget`, with the number of erased bookings and the ids of the related
    /// dead letters.
    public static func forgotten(bookings: Int, letters: [String]) -> CommandReply {
        var reply = done
        reply.bookings = bookings
        reply.letters = letters
        return reply
    }

    /// The reply to a command that has taken effect: `{"ok": true}`.
    public static let done = CommandReply(ok: true, superseded: nil, rawCode: nil, detail: nil, problems: nil)
    /// The reply to a command that a newer command has made obsolete: `{"ok": true, "superseded": true}`.
    public static let superseded = CommandReply(ok: true, superseded: true, rawCode: nil, detail: nil, problems: nil)
    /// The reply to a duplicate of an applied command: `{"ok": true, "repeated": true}`.
    public static let repeated = CommandReply(
        ok: true, superseded: nil, rawCode: nil, detail: nil, problems: nil, repeated: true)
    /// The refusal of a command that needs personal data that `customer.forget` has erased. Its ``rawCode`` is
    /// `erased`.
    public static let erased = CommandReply(
        ok: false, superseded: nil, rawCode: "erased", detail: "the passenger's data has been erased", problems: nil)

    /// Returns a refusal with this code and an optional explanation for people.
    public static func failed(_ code: Code, _ detail: String? = nil) -> CommandReply {
        CommandReply(ok: false, superseded: nil, rawCode: code.rawValue, detail: detail, problems: nil)
    }

    package static func refused(_ refusal: SaleRefusal, _ detail: String) -> CommandReply {
        CommandReply(ok: false, superseded: nil, rawCode: refusal.rawValue, detail: detail, problems: nil)
    }

    /// Returns the refusal `not_understood`, with an explanation and alternative questions.
    public static func notUnderstood(_ detail: String, suggestions: [String]) -> CommandReply {
        var reply = failed(.notUnderstood, detail)
        reply.suggestions = suggestions
        return reply
    }

    /// Returns the refusal `invalid_request`. Its ``detail`` lists all problems in one line.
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

/// The reply to a command or query: either the expected value or a refusal.
public enum Answer<Value: Decodable & Sendable>: Decodable, Sendable {
    /// The service has processed the message. For a booking request, the value can still be a rejection.
    case answered(Value)
    /// The service has refused the message with `"ok": false`. The reply's code gives the reason.
    case failed(CommandReply)

    private enum CodingKeys: String, CodingKey { case ok }

    /// Decodes a refusal if the object has `"ok": false`, and a `Value` otherwise.
    public init(from decoder: any Decoder) throws {
        let ok = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent(Bool.self, forKey: .ok)
        self = ok == false ? .failed(try CommandReply(from: decoder)) : .answered(try Value(from: decoder))
    }
}
