/// The reply to a command, and the refusal of a command or query. A refusal has ``ok`` set to false, and can be thrown
/// as an error.
public struct CommandReply: Codable, Sendable, Equatable, Error {
    /// True if the command has taken effect or had nothing to change; false for a refusal.
    public let ok: Bool
    /// True if nothing changed, because a greater revision or a later command had been applied; otherwise
    /// nil.
    public let superseded: Bool?
    /// The reason for a refusal; nil if the command has succeeded.
    public let code: Code?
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
    /// For `customer.forget`, the request ids of the erased bookings; only the newest if not all fit into the reply.
    public package(set) var requestIDs: [String]?
    /// The number of dead letters that `customer.forget` has purged; nil for other commands.
    public package(set) var purged: Int?
    /// For `customer.forget`, the ids of the person's dead letters that stay, because they also concern other people.
    public private(set) var letters: [String]?
    /// For `customer.forget`, the request ids of the confirmed bookings whose flights have not departed. They were
    /// erased only if the command had `force`.
    public package(set) var upcoming: [String]?
    /// For `customer.forget`, the request ids of the pending bookings, which were not erased. Send the command again
    /// later.
    public package(set) var pending: [String]?
    /// For `customer.forget`, the request ids of the bookings that were not erased, but have an erased passenger's name
    /// and former address; nil if there are none.
    public package(set) var related: [String]?
    /// True if nothing changed, because the same command had already been applied; otherwise nil.
    public private(set) var repeated: Bool?
    /// The fields that a change has skipped, because later commands had already set them; nil if there are none.
    public package(set) var ignored: [String]?
    /// Up to three questions that the assistant can answer, closest match first; nil unless the code is
    /// `not_understood`.
    public private(set) var suggestions: [String]?
    /// With the code `not_confirmed`, the request id of the booking that has replaced the named booking in an exchange.
    public package(set) var replacedBy: String?
    /// The revision of the tariff that `tariff.set` has stored; nil for other commands.
    public package(set) var revision: Int?

    /// Returns a successful reply to `flight.cancel`, with the numbers of moved and cancelled bookings.
    public static func cancelled(moved: Int, cancelled: Int) -> CommandReply {
        var reply = done
        reply.moved = moved
        reply.cancelled = cancelled
        return reply
    }

    /// Returns a successful reply to `customer.forget`, with the number of erased bookings and the ids of the dead
    /// letters that stay.
    public static func forgotten(bookings: Int, letters: [String]) -> CommandReply {
        var reply = done
        reply.bookings = bookings
        reply.letters = letters
        return reply
    }

    /// The reply to a command that has taken effect: `{"ok": true}`.
    public static let done = CommandReply(ok: true, superseded: nil, code: nil, detail: nil, problems: nil)
    /// The reply to a command that a newer command has made obsolete: `{"ok": true, "superseded": true}`.
    public static let superseded = CommandReply(ok: true, superseded: true, code: nil, detail: nil, problems: nil)
    /// The reply to a duplicate of an applied command: `{"ok": true, "repeated": true}`.
    public static let repeated = CommandReply(
        ok: true, superseded: nil, code: nil, detail: nil, problems: nil, repeated: true)
    /// The refusal of a command that needs personal data that `customer.forget` has erased.
    public static let erased = failed(.erased, "the passenger's data has been erased")

    /// Returns a refusal with this code and an optional explanation for people.
    public static func failed(_ code: Code, _ detail: String? = nil) -> CommandReply {
        CommandReply(ok: false, superseded: nil, code: code, detail: detail, problems: nil)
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
            ok: false, superseded: nil, code: .invalidRequest, detail: detail, problems: problems)
    }

    private enum CodingKeys: String, CodingKey {
        case ok, superseded, code
        case detail, problems, moved, cancelled, bookings, letters, upcoming, pending, repeated, ignored, suggestions
        case purged, related, revision
        case requestIDs = "request_ids"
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
