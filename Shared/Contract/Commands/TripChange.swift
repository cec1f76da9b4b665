/// The command `trip.change`: applies one ``BookingChange`` to several bookings of a trip, either to all or to none.
public struct TripChange: TableMessage {
    /// 1 to 50 bookings of one trip.
    public var requestIDs: [String] = []
    /// The corrected name. The bookings must have the same name.
    public var passengerName: String?
    /// The corrected address.
    public var email: String?
    /// Another flight to the same destination.
    public var flightID: String?
    /// As ``BookingChange/revision``, for each of the bookings.
    public var revision: Int?
    /// The phone number, up to 32 characters. An unusable value is ignored.
    public var phone: String?
    /// The language of the mails: `es` or `en`. An unusable value is ignored.
    public var language: String?

    /// A change without fields.
    public init() {}

    /// A change of several bookings.
    public init(requestIDs: [String], passengerName: String? = nil, email: String? = nil, flightID: String? = nil) {
        self.requestIDs = requestIDs
        self.passengerName = passengerName
        self.email = email
        self.flightID = flightID
    }

    /// The fields of the message.
    public static let fields = [
        MessageField("request_ids", required: \Self.requestIDs, Rules.requestIDs),
        MessageField("passenger_name", \Self.passengerName, Rules.passengerName),
        MessageField("email", \Self.email, Rules.email),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("phone", lenient: \Self.phone, Rules.phone),
        MessageField("language", lenient: \Self.language, Rules.mailLanguage),
    ]

    /// Reads a body, which must change something.
    public static func read(_ body: [UInt8]) throws(CommandError) -> TripChange {
        try readFields(body) { trip, fields in trip.change(of: "").requireValue(&fields) }
    }

    /// The change of one of the bookings.
    package func change(of requestID: String) -> BookingChange {
        var change = BookingChange(
            requestID: requestID, passengerName: passengerName, email: email, flightID: flightID, revision: revision)
        change.phone = phone
        change.language = language
        return change
    }
}
