/// The query `query.history`: what has happened to a booking, the oldest first, in pages.
public struct HistoryQuery: TableMessage {
    /// The booking.
    public var requestID = ""
    /// ``BookingHistory/next`` of the page before; nil for the first page.
    public var after: String?

    /// A query without fields.
    public init() {}

    /// Asks for a page.
    public init(requestID: String, after: String? = nil) {
        self.requestID = requestID
        self.after = after
    }

    /// Its fields.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.history`.
public struct BookingHistory: Codable, Sendable, Equatable {
    /// The oldest first.
    public var steps: [HistoryStep]
    /// What a pending booking waits for: `price`. Absent once it is decided.
    public var waitsFor: String?
    /// The routing keys of the commands that wait for this booking, in their order; absent if there are none.
    public var waitingCommands: [String]?
    /// The group with which it was requested.
    public var groupID: String?
    /// Asks for the next page, as `after`; absent on the last page.
    public var next: String?

    /// A page; set the other fields where they apply.
    public init(steps: [HistoryStep]) { self.steps = steps }

    private enum CodingKeys: String, CodingKey {
        case steps, next
        case waitsFor = "waits_for"
        case waitingCommands = "waiting_commands"
        case groupID = "group_id"
    }
}

/// One thing that has happened to a booking.
public struct HistoryStep: Codable, Sendable, Equatable {
    /// Later kinds get no case: see ``HistoryStep/rawStep``.
    public enum Kind: String, Sendable, CaseIterable {
        case requested, confirmed, rejected, changed, cancelled, commented, mailed, erased
        case mailFailed = "mail_failed"
    }

    /// A booking's name, address, flight and departure.
    public typealias Details = BookingChanged.Before

    /// When it happened.
    public let at: Timestamp
    /// What has happened, as on the wire.
    public let rawStep: String
    /// ``rawStep`` as a case; nil if it is unknown.
    public var step: Kind? { Kind(rawValue: rawStep) }
    /// Who has caused it, where that is known.
    public var by: String?
    /// Why, as one `snake_case` word: the reason of an outcome or change, or why a mail was not sent.
    public var reason: String?
    /// The former values of a change; only those that have changed.
    public var before: Details?
    /// The new values of a change, or those of the request. For a mail, its address.
    public var after: Details?
    /// What a mail was about: see ``MailReport/mail``.
    public var mail: String?

    /// A step; set the other fields where they are known.
    public init(_ step: Kind, at time: Timestamp) {
        at = time
        rawStep = step.rawValue
    }

    private enum CodingKeys: String, CodingKey {
        case at, by, reason, before, after, mail
        case rawStep = "step"
    }
}
