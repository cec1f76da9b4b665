/// The command `booking.resend`, which mails a booking's current state to its current e-mail address. Only operators
/// may send it.
public struct BookingResend: TableMessage {
    /// The request id of the booking whose mail is sent again.
    public var requestID = ""

    /// Creates an empty command. Set ``requestID`` before you send it.
    public init() {}

    /// Creates a command that resends the mail for the booking with this request id.
    public init(requestID: String) { self.requestID = requestID }

    package static let fields = [MessageField("request_id", required: \Self.requestID, Rules.requestID)]
}
