extension BookingOutcome {
    /// The status of a booking as it is shown to people. Messages give a replaced booking the status `cancelled`.
    package enum DisplayStatus: String, Sendable {
        case confirmed, rejected, cancelled
        case replaced = "exchanged"
    }

    package var displayStatus: DisplayStatus {
        switch status {
        case .confirmed: .confirmed
        case .rejected: .rejected
        case .cancelled: reason == .exchanged ? .replaced : .cancelled
        }
    }
}
