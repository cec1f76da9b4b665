/// The query `query.history`, which lists what has happened to a booking, in pages. The reply is a ``BookingHistory``.
public struct HistoryQuery: TableMessage {
    /// The request id of the booking whose history is listed.
    public var requestID = ""
    /// The cursor of the page to fetch: ``BookingHistory/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates an empty query. Set ``requestID`` before you send it.
    public init() {}

    /// Creates a query for a page of a booking's history. Omit `after` for the first page.
    public init(requestID: String, after: String? = nil) {
        self.requestID = requestID
        self.after = after
    }

    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The reply to `query.history`: one page of a booking's history.
public struct BookingHistory: Codable, Sendable, Equatable {
    /// The steps of this page, oldest first.
    public var steps: [HistoryStep]
    /// What a pending booking is waiting for, such as `price`; nil once the booking has an outcome.
    public var waitsFor: String?
    /// The routing keys of the commands that wait for this booking, in their order; nil if there are none.
    public var waitingCommands: [String]?
    /// The id of the booking's group; nil if the booking has no group.
    public var groupID: String?
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public var next: String?

    /// Creates a page with these steps. The other properties are nil.
    public init(steps: [HistoryStep]) { self.steps = steps }

    private enum CodingKeys: String, CodingKey {
        case steps, next
        case waitsFor = "waits_for"
        case waitingCommands = "waiting_commands"
        case groupID = "group_id"
    }
}

/// An entry in a booking's history, such as its confirmation, a change or a mail.
public struct HistoryStep: Codable, Sendable, Equatable {
    /// The kind of a step. Kinds that later releases add have no case: see ``HistoryStep/rawStep``.
    public enum Kind: String, Sendable, CaseIterable {
        case requested, confirmed, rejected, changed, cancelled, commented, mailed, erased
        /// A mail was not sent; ``HistoryStep/reason`` has the cause.
        case mailFailed = "mail_failed"
    }

    /// The changeable fields of a booking, such as its name, e-mail address and flight.
    public typealias Details = BookingChanged.Before

    /// The time at which the step happened.
    public let at: Timestamp
    /// The `step` field as it was received, which may name a kind that this version does not know.
    public let rawStep: String
    /// The kind of the step; nil if this version does not know ``rawStep``.
    public var step: Kind? { Kind(rawValue: rawStep) }
    /// The sender that caused the step; nil if it is unknown. A publisher sees only its own name.
    public var by: String?
    /// A code with the reason for an outcome, a change or a failed mail, or `recorded` for a backfilled booking.
    public var reason: String?
    /// For a change, the previous values of the changed fields.
    public var before: Details?
    /// The new values of a change, or the values of the request or confirmation. For a mail, the recipient's address.
    public var after: Details?
    /// For a mail, its kind: `confirmed`, `rejected`, `changed`, `cancelled` or `resent`.
    public var mail: String?

    /// Creates a step of this kind. The optional properties are nil.
    public init(_ step: Kind, at time: Timestamp) {
        at = time
        rawStep = step.rawValue
    }

    private enum CodingKeys: String, CodingKey {
        case at, by, reason, before, after, mail
        case rawStep = "step"
    }
}
