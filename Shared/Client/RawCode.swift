import CarameloContract

/// Constants for the `rawCode` of a `CommandReply`, which says why a command or query was refused.
///
/// Unlike the enum `CommandReply.Code`, this list can grow with each release. A `switch` over these strings needs a
/// `default`.
public enum RawCode {
    /// A field is invalid; the reply's `problems` has the details.
    public static let invalidRequest = CommandReply.Code.invalidRequest.rawValue
    /// The subject of the message does not exist, or belongs to another publisher.
    public static let notFound = CommandReply.Code.notFound.rawValue
    /// The booking is not in a state that allows the command, usually because it was rejected, cancelled or replaced.
    public static let notConfirmed = CommandReply.Code.notConfirmed.rawValue
    /// The id was already used for a message with different contents.
    public static let requestIDReused = CommandReply.Code.requestIDReused.rawValue
    /// The passenger's personal data has been erased.
    public static let erased = CommandReply.erased.rawCode ?? ""
    /// The destination is not registered.
    public static let unknownDestination = CommandReply.Code.unknownDestination.rawValue
    /// The flight is not scheduled.
    public static let unknownFlight = CommandReply.Code.unknownFlight.rawValue
    /// The flight is cancelled.
    public static let flightCancelled = CommandReply.Code.flightCancelled.rawValue
    /// The flight has a different destination.
    public static let wrongDestination = CommandReply.Code.wrongDestination.rawValue
    /// The flight has departed.
    public static let flightDeparted = CommandReply.Code.flightDeparted.rawValue
    /// The flight has too few free seats.
    public static let flightFull = CommandReply.Code.flightFull.rawValue
    /// The new flight has a different origin than the booking's flight.
    public static let wrongOrigin = SaleRefusal.wrongOrigin.rawValue
    /// The flight's sale has ended.
    public static let saleClosed = SaleRefusal.saleClosed.rawValue
    /// The new flight costs more than the booking. Use a `TripExchange` instead.
    public static let priceChanged = SaleRefusal.priceChanged.rawValue
    /// The publisher would hold more seats than the setting `HOLD_MAX_SEATS` allows.
    public static let tooManyHolds = SaleRefusal.tooManyHolds.rawValue
    /// The flight would have fewer seats than are taken or held.
    public static let seatsBelowTaken = CommandReply.Code.seatsBelowTaken.rawValue
    /// A flight's destination or origin cannot change while seats are taken or held.
    public static let seatsTaken = CommandReply.Code.seatsTaken.rawValue
    /// The assistant does not understand the question; see `suggestions`.
    public static let notUnderstood = CommandReply.Code.notUnderstood.rawValue
    /// A service is busy or does not reply. Try again later.
    public static let unavailable = CommandReply.Code.unavailable.rawValue
    /// The state of the dead letter, action or replay does not allow the command.
    public static let wrongState = CommandReply.Code.wrongState.rawValue
}
