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

    package static let fields = [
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
    /// The kind of a step.
    public struct Kind: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// The request was stored.
        public static let requested: Self = "requested"
        /// The booking was confirmed.
        public static let confirmed: Self = "confirmed"
        /// The request was rejected.
        public static let rejected: Self = "rejected"
        /// The passenger's details, the flight or its departure changed.
        public static let changed: Self = "changed"
        /// The booking was cancelled or replaced.
        public static let cancelled: Self = "cancelled"
        /// The passenger wrote a comment.
        public static let commented: Self = "commented"
        /// A mail was sent.
        public static let mailed: Self = "mailed"
        /// A mail was not sent; ``HistoryStep/reason`` has the cause.
        public static let mailFailed: Self = "mail_failed"
        /// The personal data was erased.
        public static let erased: Self = "erased"
    }

    /// The changeable fields of a booking, such as its name, e-mail address and flight.
    public typealias Details = BookingChanged.Before

    /// The time at which the step happened.
    public let at: Timestamp
    /// The kind of the step.
    public let step: Kind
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
        self.step = step
    }

    private enum CodingKeys: String, CodingKey {
        case at, by, reason, before, after, mail, step
    }
}
