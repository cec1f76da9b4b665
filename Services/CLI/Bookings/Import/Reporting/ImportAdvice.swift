import CarameloContract

/// The advice that the report gives for a row that was not booked.
enum ImportAdvice {
    static let again = "import the same file again to see the outcome"
    static let duplicate =
        "if this is the same passenger, correct the row or the booking (bookings change); otherwise import with --doubles"
    static let changed = "update the row, or change the booking (bookings change)"
    static let cancelled = "to book the passenger again, use bookings request, or a new --batch for a row without an id"
    static let stillBooked = "to release the booking, use bookings cancel"
    static let correct = "correct the problem named in the column reason"
    /// The advice for a problem that the report's columns can't show. When the report is imported, a row remains a
    /// problem as long as it has this text.
    static let decide = "correct it in the list; or correct it here, and empty this cell"
    static let anotherID = "if this is a different booking, give the row its own request_id"

    static func rejected(_ reason: BookingOutcome.Reason, problems: [Problem] = []) -> String {
        if problems.contains(where: \.isMissingFlight) { return "enter a flight in the column flight_id" }
        if reason == .noPromotion {
            return "to book at the full price, set has_promotion to no; a publisher can ask the airline's operator to "
                + "allow the promotion (bookings publisher set)"
        }
        if reason.concernsFlight { return "choose another flight" }
        return switch reason {
        case .unknownDestination: "correct the destination, or register it (bookings destination set)"
        case .expired: "set a later expires_at, or leave it empty"
        default: correct
        }
    }
}

extension BookingOutcome.Reason {
    /// Whether another flight would resolve the rejection.
    var concernsFlight: Bool { (concernsKnownFlight && self != .noPromotion) || self == .unknownFlight }
}
