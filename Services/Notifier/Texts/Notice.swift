import CarameloContract

/// What a mail's subject says of the booking. If a mail has news of several bookings, the first case applies.
enum Headline: CaseIterable, Comparable {
    case flightCancelled, rejected, otherFlight, otherDeparture, cancelled, changed, confirmedOnOtherFlight, confirmed
}

/// What a paragraph of a mail says.
enum Notice: CaseIterable {
    case welcome, confirmed, rejected, cancelled
    /// The flight is cancelled, and the booking with it.
    case seatLost
    /// Whom to ask for a refund.
    case refund
    /// The flight is cancelled, and she has a seat on another.
    case rebooked
    case otherFlight, otherDeparture, changed
    /// An exchange has confirmed the booking in place of another booking.
    case exchanged
    /// An exchange has cancelled the booking.
    case replaced
    /// No booking of the trip remains.
    case nothingLeft
    /// Whom to ask if the airline's change does not suit her.
    case alternatives
    case addressCorrected, resent, followUp
}

extension Notification {
    /// Nil for a welcome.
    var headline: Headline? {
        if kind == .welcome { return nil }
        switch booking.status {
        case .rejected: return .rejected
        case .cancelled where booking.isReplaced: return .changed
        case .confirmed where isExchange: return .changed
        case .cancelled: return booking.reason == .flightCancelled ? .flightCancelled : .cancelled
        case .confirmed where isConfirmation:
            return kind == .outcome && isRebooking ? .confirmedOnOtherFlight : .confirmed
        case .confirmed where hasOtherFlight: return .otherFlight
        case .confirmed: return before.departsAt == nil ? .changed : .otherDeparture
        }
    }

    /// The paragraphs, in their order.
    var notices: [Notice] {
        var notices: [Notice] =
            switch headline {
            case nil: [.welcome]
            // The booking that it was to replace stays cancelled.
            case .rejected where booking.replaces != nil: [.rejected, .refund]
            case .rejected: [.rejected]
            case .cancelled: [.cancelled]
            case .flightCancelled: [.seatLost, .refund]
            case .confirmed: [.confirmed] + flightNotices
            case .confirmedOnOtherFlight: flightNotices + [.confirmed]
            case .otherFlight, .otherDeparture: flightNotices
            case .changed where booking.isReplaced: [.replaced]
            case .changed: isExchange ? [.exchanged] + flightNotices : [.changed]
            }
        if kind == .resent { notices.append(.resent) }
        if kind == .followUp { notices.append(.followUp) }
        if before.email != nil { notices.append(.addressCorrected) }
        return notices
    }

    /// Whether it is the confirmation of a booking that replaces another booking.
    var isExchange: Bool { kind == .outcome && booking.status == .confirmed && booking.replaces != nil }

    /// A booking that gets its first flight is not moved.
    private var hasOtherFlight: Bool { before.flightID?.isEmpty == false }

    /// What has happened to the flight, followed by any advice.
    var flightNotices: [Notice] {
        if isRebooking { return [.rebooked, .alternatives] }
        if hasOtherFlight { return [.otherFlight] }
        return before.departsAt == nil ? [] : [.otherDeparture, .alternatives]
    }
}
