/// The command `customer.forget`: erases the names, addresses and comments of a person's decided bookings (the right to
/// erasure, as in the GDPR). Statistics are kept.
public struct CustomerForget: TableMessage {
    /// The person's address.
    public var email = ""
    /// Whether to say only what would happen. It is also true if the message has `"dry_run": true`.
    public var preview: Bool?

    /// A command without fields.
    public init() {}

    /// Forgets the person with this address.
    public init(email: String) { self.email = email }

    /// The same, or with `preview` only the reply.
    public init(email: String, preview: Bool?) {
        self.email = email
        self.preview = preview
    }

    /// Its fields.
    public static let fields = [
        MessageField("email", required: \Self.email, Rules.email),
        MessageField("preview", dryRun: \Self.preview),
    ]
}

/// From booking-intake to dead-letter: a person's data was erased. Asks which letters are about that person.
public struct CustomerForgotten: Codable, Sendable, Equatable {
    /// The person's address.
    public let email: String
    /// How many bookings were emptied.
    public let bookings: Int
    /// The fields of `customer.forget` that had no effect; absent if there are none.
    public let ignored: [String]?
    /// The request ids of those bookings whose flights are still to come.
    public var upcoming: [String]?
    /// The request ids of the person's pending bookings, which stay.
    public var pending: [String]?
    /// The request ids of the emptied bookings; only the latest if they don't all fit into the message.
    package var emptied: [String]?

    /// A person whose data was erased.
    public init(email: String, bookings: Int) { self.init(email: email, bookings: bookings, ignored: []) }

    /// The same, with the command's unknown fields for the reply.
    public init(email: String, bookings: Int, ignored: [String]) {
        self.email = email
        self.bookings = bookings
        self.ignored = ignored.isEmpty ? nil : UnknownFields.listed(ignored)
    }
}
