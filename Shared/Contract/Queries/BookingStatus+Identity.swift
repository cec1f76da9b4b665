extension BookingStatus {
    /// Nil while the booking is pending.
    package var outcome: BookingOutcome? { if case .decided(let outcome) = self { outcome } else { nil } }

    /// The request id.
    package var id: String {
        switch self {
        case .pending(let requestID, _): requestID
        case .decided(let outcome): outcome.requestID
        }
    }

    package var number: Int {
        switch self {
        case .pending(_, let number): number
        case .decided(let outcome): outcome.bookingNumber
        }
    }
}
