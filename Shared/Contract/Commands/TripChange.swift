/// The command `trip.change`: applies one ``BookingChange`` to several bookings of a trip, either to all or to none.
public struct TripChange: TableMessage {
    /// 1 to 50 bookings of one trip.
    public var requestIDs: [String] = []
    /// What is set in each of the bookings. Its `requestID` is empty.
    package var change = BookingChange()

    /// A change without fields.
    public init() {}

    /// A change of several bookings.
    public init(requestIDs: [String], passengerName: String? = nil, email: String? = nil, flightID: String? = nil) {
        self.requestIDs = requestIDs
        change = BookingChange(requestID: "", passengerName: passengerName, email: email, flightID: flightID)
    }

    /// The fields of the message.
    public static let fields =
        [MessageField("request_ids", required: \Self.requestIDs, Rules.requestIDs)]
        + BookingChange.fields.filter { $0.name != "request_id" }.map { MessageField($0, in: \Self.change) }

    /// Reads a body, which must change something.
    public static func read(_ body: [UInt8]) throws(CommandError) -> TripChange {
        try readFields(body) { trip, fields in trip.change.requireValue(&fields) }
    }
}

extension TripChange {
    /// The corrected name. The bookings must have the same name.
    public var passengerName: String? {
        get { change.passengerName }
        set { change.passengerName = newValue }
    }
    /// The corrected address.
    public var email: String? {
        get { change.email }
        set { change.email = newValue }
    }
    /// Another flight to the same destination.
    public var flightID: String? {
        get { change.flightID }
        set { change.flightID = newValue }
    }
    /// As ``BookingChange/revision``, but a field that is outdated for one booking is ignored for all.
    public var revision: Int? {
        get { change.revision }
        set { change.revision = newValue }
    }
    /// The phone number, up to 32 characters. An unusable value is ignored.
    public var phone: String? {
        get { change.phone }
        set { change.phone = newValue }
    }
    /// The language of the mails: `es` or `en`. An unusable value is ignored.
    public var language: String? {
        get { change.language }
        set { change.language = newValue }
    }
}
