/// The command `booking.change`, which corrects a confirmed booking.
///
/// Set at least one of the name, e-mail address, flight, phone number and language. The booking keeps its number,
/// price, loyalty points and date of sale. To change a field that affects the price, use ``TripExchange``.
public struct BookingChange: TableMessage {
    /// The request id of the booking to change.
    public var requestID = ""
    /// The new name of the passenger, 1 to 200 code points; nil keeps the current name.
    public var passengerName: String?
    /// The new e-mail address; nil keeps the current address.
    public var email: String?
    /// The id of a flight to which the booking moves; nil keeps the current flight. Both flights must have the same
    /// destination.
    public var flightID: String?
    /// The publisher's version number of this change, which keeps a delayed change from overwriting a newer change. A
    /// field is changed only if this number is greater than the field's stored revision, and the change is refused
    /// if it repeats that revision with another value. Nil skips these checks.
    public var revision: Int?
    /// The new phone number, up to 32 characters; nil keeps the current number.
    public var phone: String?
    /// The new language of the passenger's mails, as in ``BookingRequest/language``; nil keeps the current language.
    public var language: String?
    // Shops often send their whole order with a change. The following values cannot be changed, so they must equal the
    // booking's values. They are not encoded, because the encoding identifies a change across releases.
    package private(set) var passengerAge: Int?
    package private(set) var destination: String?
    package private(set) var hasPet: Bool?
    package private(set) var hasPromotion: Bool?

    /// Creates an empty change. Set ``requestID`` and at least one new value before you send the change.
    public init() {}

    /// Creates a change of the booking with this request id. A nil argument leaves that field of the booking as it is.
    public init(
        requestID: String, passengerName: String? = nil, email: String? = nil, flightID: String? = nil,
        revision: Int? = nil
    ) {
        self.requestID = requestID
        self.passengerName = passengerName
        self.email = email
        self.flightID = flightID
        self.revision = revision
    }

    package static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("passenger_name", \Self.passengerName, Rules.passengerName),
        MessageField("email", \Self.email, Rules.email),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField(
            "revision", \Self.revision, Rules.revision,
            """
            Tracked per field: a delayed change still sets the fields that no newer change has set. A field's stored \
            revision with another value is invalid_request.
            """),
        MessageField("phone", unlessBlank: \Self.phone, Rules.phone),
        MessageField("language", unlessBlank: \Self.language, Rules.mailLanguage),
        MessageField(
            "passenger_age", readOnly: \Self.passengerAge, Rules.passengerAge,
            "Accepted only if it equals the value of the booking."),
        MessageField(
            "destination", readOnly: \Self.destination, Rules.destination,
            "Accepted only if it equals the value of the booking."),
        MessageField(
            "has_pet", readOnly: \Self.hasPet, Rules.flag, "Accepted only if it equals the value of the booking."),
        MessageField(
            "has_promotion", readOnly: \Self.hasPromotion, Rules.flag,
            "Accepted only if it equals the value of the booking."),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the change sets no field.
    package static func read(_ body: [UInt8]) throws(CommandError) -> BookingChange {
        try readFields(body) { change, fields in change.requireValue(&fields) }
    }

    /// Adds a problem to `fields` if the change sets no field.
    func requireValue(_ fields: inout Fields) {
        guard self == BookingChange(requestID: requestID, revision: revision) else { return }
        fields.report("passenger_name", "is missing, as are email and flight_id: nothing would change", .missing)
    }
}
