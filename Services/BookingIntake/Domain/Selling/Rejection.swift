import CarameloContract

/// The values that are stored when a booking is rejected.
struct Rejection {
    let reason: BookingOutcome.Reason?
    var problems: [Problem] = []
    /// The actual price, if it is not the agreed price.
    var currentTotal: Int?
    /// Whether the passenger gets no mail about the rejection.
    var isUnmailed = false
}

extension Rejection {
    /// Without a hold or an `expected_total`, nothing says which price the customer has accepted.
    static let unknownHold = Rejection(
        reason: .invalidRequest,
        problems: [
            Problem(
                field: "hold_id",
                problem: "names no hold of this publisher on this flight, so the request needs an expected_total",
                code: .notAllowed)
        ])
}
