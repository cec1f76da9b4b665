extension BookingOutcome {
    /// The status of a booking as it is shown to people. Messages give a replaced booking the status `cancelled`.
    package enum DisplayStatus: String, Sendable {
        case confirmed, rejected, cancelled
        case replaced = "exchanged"
    }

    /// The reason of a cancellation by `trip.exchange`.
    package static let exchangedReason = "exchanged"

    package var displayStatus: DisplayStatus {
        switch status {
        case .confirmed: .confirmed
        case .rejected: .rejected
        case .cancelled: rawReason == Self.exchangedReason ? .replaced : .cancelled
        }
    }
}
