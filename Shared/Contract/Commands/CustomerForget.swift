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

    package static let fields = [
        MessageField("email", required: \Self.email, Rules.email),
        MessageField("preview", dryRun: \Self.preview),
    ]
}

/// The message `customer.forgotten`, from booking-intake to dead-letter. It reports an erasure, so that dead-letter can
/// find the person's dead letters and reply to `customer.forget`.
package struct CustomerForgotten: Codable, Sendable, Equatable {
    /// The e-mail address to search for in the dead letters.
    package let email: String
    /// The number of erased bookings.
    package let bookings: Int
    /// The request ids of the erased bookings whose flights have not departed.
    package var upcoming: [String]?
    /// The request ids of the person's pending bookings, which were not erased.
    package var pending: [String]?
    /// The request ids of the erased bookings; only the newest if not all ids fit into the message.
    package var emptied: [String]?

    package init(email: String, bookings: Int) {
        self.email = email
        self.bookings = bookings
    }
}
