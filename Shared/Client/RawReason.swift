import CarameloContract

/// Constants for the `rawReason` of outcomes, changes, quotes and the replies to groups and exchanges.
///
/// Unlike the enum `BookingOutcome.Reason`, this list can grow with each release. A `switch` over these strings needs a
/// `default`.
public enum RawReason {
    /// A field of the request is invalid; the outcome's `problems` has the details.
    public static let invalidRequest = BookingOutcome.Reason.invalidRequest.rawValue
    /// The request was processed after its `expires_at`.
    public static let expired = BookingOutcome.Reason.expired.rawValue
    /// The destination is not registered.
    public static let unknownDestination = BookingOutcome.Reason.unknownDestination.rawValue
    /// The flight is not scheduled.
    public static let unknownFlight = BookingOutcome.Reason.unknownFlight.rawValue
    /// The flight is cancelled. This is also a reason for a cancellation and for a change.
    public static let flightCancelled = BookingOutcome.Reason.flightCancelled.rawValue
    /// The flight has a different destination than the request.
    public static let wrongDestination = BookingOutcome.Reason.wrongDestination.rawValue
    /// The flight has departed.
    public static let flightDeparted = BookingOutcome.Reason.flightDeparted.rawValue
    /// The flight has too few free seats.
    public static let flightFull = BookingOutcome.Reason.flightFull.rawValue
    /// The flight's sale has ended.
    public static let saleClosed = SaleRefusal.saleClosed.rawValue
    /// The price differs from the request's `expectedTotal`; the outcome's `currentTotal` has the actual price.
    public static let priceChanged = SaleRefusal.priceChanged.rawValue
    /// Another request of the group or exchange can't be booked.
    public static let group = BookingOutcome.Reason.group.rawValue
    /// The booking was cancelled because a `TripExchange` has replaced it.
    public static let exchanged = BookingOutcome.exchangedReason
    /// The booking was changed by a command.
    public static let requested = BookingChanged.Reason.requested.rawValue
    /// The booking was changed because its flight has a new departure.
    public static let flightRescheduled = BookingChanged.Reason.flightRescheduled.rawValue
}
