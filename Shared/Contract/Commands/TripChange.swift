/// The command `trip.change`, which applies one ``BookingChange`` to several bookings of a trip: either to all of them
/// or to none.
public struct TripChange: TableMessage {
    /// The request ids of 1 to 50 different bookings of one trip.
    public var requestIDs: [String] = []
    /// If false, an unknown booking is `not_found` at once. By default, the command waits for the booking's request.
    public var waitForRequest: Bool?
    /// The values to set in each booking. The `requestID` of this change is empty.
    package var change = BookingChange()

    /// Creates an empty change. Set ``requestIDs`` and at least one new value before you send the change.
    public init() {}

    /// Creates a change of the bookings with these request ids. A nil argument leaves that field as it is.
    public init(requestIDs: [String], passengerName: String? = nil, email: String? = nil, flightID: String? = nil) {
        self.requestIDs = requestIDs
        change = BookingChange(requestID: "", passengerName: passengerName, email: email, flightID: flightID)
    }

    package static let fields =
        [MessageField("request_ids", required: \Self.requestIDs, Rules.requestIDs)]
        + BookingChange.fields.filter { $0.name != "request_id" }.map { MessageField($0, in: \Self.change) }
        + [MessageField("wait_for_request", \Self.waitForRequest, Rules.waitForRequest)]

    package static var schema: JSONSchema {
        .object(fieldSchemas.describing(["passenger_name": "Allowed only if the bookings have the same name."]))
    }

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the change sets no field.
    package static func read(_ body: [UInt8]) throws(CommandError) -> TripChange {
        try readFields(body) { trip, fields in trip.change.requireValue(&fields) }
    }
}

extension TripChange {
    /// The new name of the passenger; nil keeps the names. It is allowed only if all bookings have the same name.
    public var passengerName: String? {
        get { change.passengerName }
        set { change.passengerName = newValue }
    }
    /// The new e-mail address; nil keeps the addresses.
    public var email: String? {
        get { change.email }
        set { change.email = newValue }
    }
    /// The id of a flight to the same destination, to which the bookings move; nil keeps the flights.
    public var flightID: String? {
        get { change.flightID }
        set { change.flightID = newValue }
    }
    /// The publisher's version number of this change, as in ``BookingChange/revision``. A field that is outdated for
    /// one booking is ignored for all bookings.
    public var revision: Int? {
        get { change.revision }
        set { change.revision = newValue }
    }
    /// The new phone number, up to 32 characters; nil keeps the numbers.
    public var phone: String? {
        get { change.phone }
        set { change.phone = newValue }
    }
    /// The new language of the mails, as in ``BookingRequest/language``; nil keeps the languages.
    public var language: String? {
        get { change.language }
        set { change.language = newValue }
    }
}
