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
        case .cancelled: reason == .exchanged || replacedBy != nil ? .replaced : .cancelled
        }
    }

    /// Whether the booking has ended because its flight was cancelled, and has not been replaced.
    package var awaitsRebooking: Bool { reason == .flightCancelled && replacedBy == nil }
}
