/// The command `booking.request`, valid and normalised.
public struct BookingRequest: FieldTable {
    /// The idempotency key: 1 to 64 characters of `A–Z a–z 0–9 . _ -`.
    public var requestID = ""
    /// 1 to 200 code points.
    public var passengerName = ""
    /// Whole years, 0 to 130.
    public var passengerAge = 0
    /// Trimmed, with its original upper and lower case. Use ``customerKey`` to compare addresses.
    public var email = ""
    /// In NFC; 1 to 100 code points as it was sent.
    public var destination = ""
    /// False unless the request says otherwise.
    public var hasPet = false
    /// False unless the request says otherwise.
    public var hasPromotion = false
    /// 1 to 100 code points; nil for any flight.
    public var flightID: String?
    /// The request is rejected if it is accepted after this time.
    public var expiresAt: Timestamp?
    /// The request is rejected with `price_changed` if its total price would differ from this amount.
    public var expectedTotal: Int?
    /// A ``SeatHold`` of the same publisher, from which the request takes its seat and its fare.
    public var holdID: String?
    /// The passenger's phone number, up to 32 characters. An unusable value is ignored.
    public var phone: String?
    /// The language of the passenger's mails: `es` or `en`. An unusable value is ignored.
    public var language: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(
        requestID: String, passengerName: String, passengerAge: Int, email: String, destination: String,
        hasPet: Bool = false, hasPromotion: Bool = false, flightID: String? = nil, expiresAt: Timestamp? = nil
    ) {
        self.requestID = requestID
        self.passengerName = passengerName
        self.passengerAge = passengerAge
        self.email = email
        self.destination = destination
        self.hasPet = hasPet
        self.hasPromotion = hasPromotion
        self.flightID = flightID
        self.expiresAt = expiresAt
    }

    /// The e-mail address in lower case, the form in which addresses are compared.
    public var customerKey: String { email.lowercased() }

    /// A stable hash that tells a duplicate from a different request with the same id. It leaves out `request_id`,
    /// `expected_total`, `hold_id`, `phone` and `language`.
    ///
    /// It covers the normalised fields. So these make no difference: white space, the order of members, `9.0` for `9`,
    /// the spelling of names, unknown fields, another UTC offset for the same time, and the case of the e-mail address.
    public var contentHash: Int { hash() }

    /// The fields of a request.
    public static let fields = hashedFields + checkoutFields

    /// The names of the fields in which a duplicate may differ from the original request.
    package static let uncomparedNames = Set(["expires_at"] + checkoutFields.map(\.name))

    /// These fields are not hashed, and `booking.record` does not have them.
    private static let checkoutFields = [
        MessageField("expected_total", \Self.expectedTotal, Rules.total),
        MessageField("hold_id", \Self.holdID, Rules.requestID),
        MessageField("phone", lenient: \Self.phone, Rules.phone),
        MessageField("language", lenient: \Self.language, Rules.mailLanguage),
    ]

    /// Add new fields at the end, because stored hashes depend on the order.
    static let hashedFields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("passenger_name", required: \Self.passengerName, Rules.passengerName),
        MessageField("passenger_age", required: \Self.passengerAge, Rules.passengerAge),
        MessageField("email", required: \Self.email, Rules.email),
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("has_pet", withDefault: \Self.hasPet, Rules.flag),
        MessageField("has_promotion", withDefault: \Self.hasPromotion, Rules.flag),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField("expires_at", \Self.expiresAt, Rules.time),
    ]

    /// Reads a body.
    /// - Throws: ``Unreadable`` if there is no usable `request_id` to reply about: ``JSON/object(_:limit:)`` refuses
    ///   the body, or the id is missing or invalid.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> ReceivedRequest {
        let object = try JSON.object(body)
        let received = ReceivedRequest(object)
        if received.requestID.isEmpty { _ = try Fields.requestID(in: object, among: fieldNames) }
        return received
    }

    /// The stable hash of the fields. Those in `invalid` are hashed with their raw value from `source`.
    /// - Parameter others: further fields.
    func hash(invalid: [String] = [], in source: Fields? = nil, and extraValues: [String] = []) -> Int {
        var hash = ContentHash()
        for index in Self.hashedFields.indices.dropFirst() {
            let (name, text) = (Self.hashedFields[index].name, Self.hashedFields[index].comparisonText(self))
            let isInvalid = invalid.contains(name)
            if index >= Self.fieldsOfFirstRelease {
                // Stored hashes must not change, so a field that was added later counts only if the request uses it.
                if !isInvalid, text == Self.unusedValues[index] { continue }
                hash.add(name)
            }
            if isInvalid { hash.add(invalid: source?[name]?.canonical) } else { hash.add(text) }
        }
        for other in extraValues { hash.add(other) }
        return hash.value
    }

    private static let fieldsOfFirstRelease = 9
    /// The compared text of each hashed field in a request that does not use the field.
    private static let unusedValues = hashedFields.map { $0.comparisonText(BookingRequest()) }
}
