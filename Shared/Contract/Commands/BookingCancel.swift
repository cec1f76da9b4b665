/// The command `booking.cancel`, which cancels a booking and frees its seat. A pending booking is cancelled as soon as
/// it is confirmed.
public struct BookingCancel: TableMessage {
    /// The request id of the booking to cancel.
    public var requestID = ""
    /// If true, a booking whose flight has departed is cancelled and refunded too. Otherwise, and for every publisher's
    /// login, such a command is refused with `flight_departed`.
    public var force: Bool?

    /// Creates an empty command. Set ``requestID`` before you send it.
    public init() {}

    /// Creates a command that cancels the booking with this request id. The id is not validated here.
    public init(requestID: String, force: Bool? = nil) {
        self.requestID = requestID
        self.force = force
    }

    package static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("force", \Self.force, Rules.forcedCancellation),
    ]

    /// Parses and validates a message body. Without a valid `request_id`, the body counts as unreadable.
    package static func read(_ body: [UInt8]) throws(CommandError) -> BookingCancel {
        do { try Fields.requireRequestID(in: JSON.object(body), among: fieldNames) } catch { throw .unreadable(error) }
        return try readFields(body) { _, _ in }
    }
}
