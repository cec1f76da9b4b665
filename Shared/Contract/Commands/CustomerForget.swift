/// The command `customer.forget`, which erases a person's data as the GDPR requires. Only operators may send it.
///
/// It removes the names, e-mail addresses, phone numbers and comments from the person's bookings that have an outcome,
/// and purges the person's dead letters. The statistics do not change.
public struct CustomerForget: TableMessage {
    /// The e-mail address that identifies the person. If it is empty, the bookings in ``requestIDs`` are erased
    /// regardless of their addresses.
    public var email = ""
    /// The request ids of up to 200 bookings to which the erasure is limited; nil for all bookings with the address.
    /// Set it if several people share the address, as the customers of a travel agency do.
    public var requestIDs: [String]?
    /// If true, confirmed bookings whose flights have not departed are erased too. Otherwise they are kept.
    public var force: Bool?
    /// If true, nothing is erased, and the reply only reports what would happen. Parsing also sets this property from
    /// the field `dry_run`.
    public var preview: Bool?

    /// Creates an empty command. Set ``email``, ``requestIDs`` or both before you send it.
    public init() {}

    /// Creates a command that erases the data of the person with this e-mail address.
    public init(email: String) { self.email = email }

    /// Creates a command that erases a person's data, or only reports its effect if `preview` is true.
    public init(email: String, preview: Bool?) {
        self.email = email
        self.preview = preview
    }

    /// ``email``, or nil if the command has no address.
    package var address: String? {
        get { email.isEmpty ? nil : email }
        set { email = newValue ?? "" }
    }

    package static let fields = [
        MessageField(
            "email", \Self.address, Rules.email, "The person's address. Required unless the command has request_ids."),
        MessageField(
            "request_ids", \Self.requestIDs, .distinct(1...200, Rules.requestID),
            "Erase only these bookings, and those that they have replaced."),
        MessageField(
            "force", \Self.force, Rules.option, "Also erase confirmed bookings whose flights have not departed."),
        MessageField("preview", dryRun: \Self.preview),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the command has neither an address nor request ids.
    package static func read(_ body: [UInt8]) throws(CommandError) -> CustomerForget {
        var fields = try Fields.of(body, named: fieldNames)
        let command = CustomerForget(&fields)
        // This is reported beside unknown fields too, because an envelope is recognised by the fields that it lacks.
        if command.address == nil, command.requestIDs == nil, fields.problems.isEmpty {
            fields.report("email", "is missing", .missing)
        }
        return try fields.result(command)
    }

    package static var schema: JSONSchema {
        let selections: [JSONSchema] = [.given("email"), .given("request_ids", type: "array")]
        return JSONSchema.object(fieldSchemas).merging(["anyOf": selections])
    }
}
