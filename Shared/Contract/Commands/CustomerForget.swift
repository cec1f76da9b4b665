/// The command `customer.forget`, which erases a person's data as the GDPR requires. Only operators may send it.
///
/// It removes the names, e-mail addresses, phone numbers and comments from the person's bookings that have an outcome.
/// The statistics do not change.
public struct CustomerForget: TableMessage {
    /// The e-mail address that identifies the person.
    public var email = ""
    /// If true, nothing is erased, and the reply only reports what would happen. Parsing also sets this property from
    /// the field `dry_run`.
    public var preview: Bool?

    /// Creates an empty command. Set ``email`` before you send it.
    public init() {}

    /// Creates a command that erases the data of the person with this e-mail address.
    public init(email: String) { self.email = email }

    /// Creates a command that erases a person's data, or only reports its effect if `preview` is true.
    public init(email: String, preview: Bool?) {
        self.email = email
        self.preview = preview
    }

    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    public static let fields = [
        MessageField("email", required: \Self.email, Rules.email),
        MessageField("preview", dryRun: \Self.preview),
    ]
}

/// The message `customer.forgotten`, from booking-intake to dead-letter. It reports an erasure, so that dead-letter can
/// find the person's dead letters and reply to `customer.forget`.
public struct CustomerForgotten: Codable, Sendable, Equatable {
    /// The e-mail address to search for in the dead letters.
    public let email: String
    /// The number of erased bookings.
    public let bookings: Int
    /// The names of the fields of `customer.forget` that had no effect; nil if there are none.
    public let ignored: [String]?
    /// The request ids of the erased bookings whose flights have not departed.
    public var upcoming: [String]?
    /// The request ids of the person's pending bookings, which were not erased.
    public var pending: [String]?
    /// The request ids of the erased bookings; only the newest if not all ids fit into the message.
    package var emptied: [String]?

    /// Creates a message without ignored fields.
    public init(email: String, bookings: Int) { self.init(email: email, bookings: bookings, ignored: []) }

    /// Creates a message that passes on the command's ignored fields for the reply. At most 20 names are kept.
    public init(email: String, bookings: Int, ignored: [String]) {
        self.email = email
        self.bookings = bookings
        self.ignored = ignored.isEmpty ? nil : UnknownFields.listed(ignored)
    }
}
