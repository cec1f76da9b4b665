/// Why a seat is not sold or held, in the order of the checks. The raw value is the `code` of a reply, or the `reason`
/// of a rejection. Unlike the public enums, this enum can get new cases.
package enum SaleRefusal: String, Sendable, CaseIterable {
    case unknownFlight = "unknown_flight"
    case flightCancelled = "flight_cancelled"
    case wrongDestination = "wrong_destination"
    /// Applies only when a booking moves to another flight.
    case wrongOrigin = "wrong_origin"
    case flightDeparted = "flight_departed"
    case saleClosed = "sale_closed"
    case flightFull = "flight_full"
    case priceChanged = "price_changed"
    /// Applies only to a hold.
    case tooManyHolds = "too_many_holds"

    /// Whether a booking can be rejected for this reason.
    package var rejectsBookings: Bool { self != .wrongOrigin && self != .tooManyHolds }

    /// The reply to a command that names this flight.
    package func reply(about flightID: String) -> CommandReply { .refused(self, "\(flightID): \(rawValue)") }
}
