/// The command `customer.forget`, which erases a person's data as the GDPR requires. Only operators may send it.
///
/// It removes the names, e-mail addresses, phone numbers and comments from the person's bookings that have an outcome,
/// and purges the person's dead letters. The statistics do not change.
public struct CustomerForget: TableMessage {
    /// The e-mail address that identifies the person.
    public var email = ""
    /// The request ids of up to 200 bookings to which the erasure is limited; nil for all bookings with the address.
    /// Set it if several people share the address, as the customers of a travel agency do.
    public var requestIDs: [String]?
    /// If true, confirmed bookings whose flights have not departed are erased too. Otherwise they are kept.
    public var force: Bool?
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
        MessageField("request_ids", \Self.requestIDs, .distinct(1...200, Rules.requestID)),
        MessageField("force", \Self.force, Rules.flag),
        MessageField("preview", dryRun: \Self.preview),
    ]
}

/// The message `customer.forgotten`, from booking-intake to dead-letter. It reports an erasure, so that dead-letter can
/// purge the person's dead letters and reply to `customer.forget`.
package struct CustomerForgotten: Codable, Sendable, Equatable {
    /// The e-mail address to search for in the dead letters.
    package let email: String
    /// The number of erased bookings.
    package let bookings: Int
    /// The request ids of the confirmed bookings whose flights have not departed.
    package var upcoming: [String]?
    /// The request ids of the person's pending bookings, which were not erased.
    package var pending: [String]?
    /// The request ids of the erased bookings; only the newest if not all ids fit into the message.
    package var emptied: [String]?
    /// The request ids of some bookings that were erased before, and that the person's dead letters may mention.
    package var erasedBefore: [String]?
    /// The sender of the command; nil if release 1.4 has executed it, in which case no dead letter is purged.
    package var by: String?
    package var isPreview: Bool?
    /// Whether the ``upcoming`` bookings were erased too.
    package var isForced: Bool?
    /// Whether bookings that are in none of these lists keep the address.
    package var isAddressShared: Bool?

    package init(email: String, bookings: Int) {
        self.email = email
        self.bookings = bookings
    }

    private enum CodingKeys: String, CodingKey {
        case email, bookings, upcoming, pending, emptied, by
        case erasedBefore = "erased_before"
        case isPreview = "preview"
        case isForced = "force"
        case isAddressShared = "shared_address"
    }
}
