import CarameloContract

/// What to do about a row that was not booked.
enum ImportAdvice {
    static let again = "import the same again to see what became of it"
    static let duplicate = "nothing, if it is the same booking; else import with --doubles"
    static let correct = "correct what the reason names"
    /// For a problem that the report's columns can't show. The row stays a problem while the report has this text.
    static let decide = "correct it in the list; or correct it here, and empty this cell"
    static let anotherID = "give this row a request_id of its own if it is another booking"

    static func rejected(_ reason: String) -> String {
        if SaleRefusal(rawValue: reason) != nil { return "choose another flight, or leave flight_id empty" }
        return switch BookingOutcome.Reason(rawValue: reason) {
        case .unknownDestination: "correct the destination, or have it registered (bookings destination set)"
        case .expired: "set a later expires_at, or leave it empty"
        default: correct
        }
    }
}
