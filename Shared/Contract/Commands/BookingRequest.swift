/// The command `booking.request`, which books one passenger. The result is a ``BookingOutcome``.
///
/// Sending the same request again is safe: it is stored only once under its ``requestID``.
public struct BookingRequest: FieldTable {
    /// The idempotency key, which also identifies the booking in later commands and queries: 1 to 64 characters of
    /// `A–Z a–z 0–9 . _ -`. It must be unique across all publishers.
    public var requestID = ""
    /// The passenger's name: 1 to 200 code points, and not only white space.
    public var passengerName = ""
    /// The passenger's age in whole years, 0 to 130.
    public var passengerAge = 0
    /// The customer's e-mail address, up to 254 code points. Parsing trims white space and keeps the letter case, so
    /// use ``customerKey`` to compare addresses. A request is rejected if no mail can be sent to its address.
    public var email = ""
    /// The name of a registered destination, 1 to 100 code points. Names are case-sensitive, and are compared in
    /// Unicode NFC.
    public var destination = ""
    /// Whether the passenger travels with a pet, which adds the pet tax to the price. Unless you set this
    /// property, it is false, but a replacement in a ``TripExchange`` keeps the value of the replaced booking.
    public var hasPet: Bool {
        get { givenPet ?? false }
        set { givenPet = newValue }
    }
    /// Whether the promotion applies, which deducts the tariff's share of the base fare, by default 10 %. The
    /// default is as for ``hasPet``.
    public var hasPromotion: Bool {
        get { givenPromotion ?? false }
        set { givenPromotion = newValue }
    }
    var givenPet: Bool?
    var givenPromotion: Bool?
    /// The id of the flight on which to take a seat, 1 to 100 code points. It is required if the destination has any
    /// flight, unless the setting `REQUIRE_FLIGHT` says otherwise.
    public var flightID: String?
    /// The deadline of the request. If booking-intake processes the request later, it is rejected with `expired`. Nil
    /// means no deadline.
    public var expiresAt: Timestamp?
    /// The total price that the customer has accepted, in minor units. If the price differs, the request is rejected
    /// with `price_changed`. Nil accepts any price.
    public var expectedTotal: Int?
    /// The id of a ``SeatHold`` of the same publisher, from which the request takes its seat and its fare. If the hold
    /// has ended, the request is rejected rather than sold at a higher price.
    public var holdID: String?
    /// If true, the request is rejected with `already_seated` if a passenger of the same name and age has a seat on the
    /// flight. It has no effect without a flight.
    public var unlessSeated: Bool?
    /// The passenger's phone number, up to 32 characters.
    public var phone: String?
    /// The language of the passenger's mails, as a tag such as `es` or `en-US`. Any language other than Spanish and
    /// English means the installation's language.
    public var language: String?

    /// Creates an empty request. Set the request id, the passenger, the e-mail address and the destination before you
    /// send it.
    public init() {}

    /// Creates a request for one passenger. Set the optional properties afterwards to use a hold or a firm price.
    public init(
        requestID: String, passengerName: String, passengerAge: Int, email: String, destination: String,
        hasPet: Bool? = nil, hasPromotion: Bool? = nil, flightID: String? = nil, expiresAt: Timestamp? = nil
    ) {
        self.requestID = requestID
        self.passengerName = passengerName
        self.passengerAge = passengerAge
        self.email = email
        self.destination = destination
        givenPet = hasPet
        givenPromotion = hasPromotion
        self.flightID = flightID
        self.expiresAt = expiresAt
    }

    /// The e-mail address in lower case, which is the form in which addresses are compared.
    public var customerKey: String { email.lowercased() }

    /// A stable hash that distinguishes a duplicate from a different request with the same id. It excludes
    /// `request_id`, `expected_total`, `hold_id`, `unless_seated`, `phone` and `language`.
    ///
    /// The hash covers normalised values. It therefore does not depend on white space in the JSON, the order of
    /// members, `9.0` instead of `9`, the spelling of field names, unknown fields, the UTC offset of a time, or the
    /// letter case of the e-mail address.
    public var contentHash: Int { hash() }

    package static let fields = hashedFields + checkoutFields

    /// The names of the fields in which a duplicate must equal the original request.
    package static let comparedNames = Set(hashedFields.map(\.name)).subtracting(["expires_at"])

    /// The fields that are excluded from the hash.
    static let checkoutFields = [
        MessageField(
            "expected_total", \Self.expectedTotal, Rules.total,
            """
            The price that the customer has accepted. If total_price would differ, the request is rejected with \
            price_changed.
            """),
        MessageField(
            "hold_id", \Self.holdID, Rules.holdID,
            """
            A hold of the same publisher, from which the request takes its seat and amounts. Without expected_total, \
            the request never costs more than the hold, and is invalid if the publisher has no such hold on the \
            flight.
            """),
        MessageField(
            "unless_seated", \Self.unlessSeated, Rules.flag,
            """
            If true, the request is rejected with already_seated, and not mailed, if a passenger of this age and name \
            has a seat on the flight. The order of the name's words, case, accents and punctuation do not count. A key \
            with a publisher's name is compared only with that publisher's bookings. The other requests of a group or \
            exchange do not count, nor do the bookings that an exchange replaces.
            """),
        MessageField("phone", unlessBlank: \Self.phone, Rules.phone),
        MessageField("language", unlessBlank: \Self.language, Rules.mailLanguage),
    ]

    /// The fields that the content hash covers, preceded by the request id. Add new fields at the end, because stored
    /// hashes depend on the order.
    static let hashedFields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("passenger_name", required: \Self.passengerName, Rules.passengerName),
        MessageField("passenger_age", required: \Self.passengerAge, Rules.passengerAge),
        MessageField(
            "email", required: \Self.email, Rules.email,
            "The request is rejected if no mail can be sent to the address, as with a comma or a space in it."),
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("has_pet", falseIfOmitted: \Self.givenPet, "Whether the passenger takes a pet."),
        MessageField(
            "has_promotion", falseIfOmitted: \Self.givenPromotion, "Whether the passenger claims the promotion."),
        MessageField(
            "flight_id", \Self.flightID, Rules.flightID,
            """
            The flight on which to reserve a seat. Required with hold_id, and if the destination has any flight, \
            unless the setting REQUIRE_FLIGHT says otherwise.
            """),
        MessageField("expires_at", \Self.expiresAt, Rules.time),
    ]

    /// Parses a message body. A request with invalid or unknown fields is returned with its problems, because
    /// booking-intake stores such a request as rejected.
    /// - Throws: if the body is not a JSON object, has no valid `request_id`, or asks for a dry run.
    package static func read(_ body: [UInt8]) throws(CommandError) -> ReceivedRequest {
        let received: ReceivedRequest
        do { received = try ReceivedRequest(body: body) } catch { throw .unreadable(error) }
        try DryRun.refuse(in: received.source?.object, unknown: received.problems)
        return received
    }

    /// Computes the stable hash of `hashedFields`, without the request id.
    /// - Parameters:
    ///   - invalid: the names of the invalid fields, which are hashed with their raw JSON.
    ///   - source: the message from which that raw JSON is taken.
    ///   - extraValues: further values to add to the hash.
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
    /// The comparison text of each hashed field in a request that does not use the field.
    private static let unusedValues = hashedFields.map { $0.comparisonText(BookingRequest()) }
}
