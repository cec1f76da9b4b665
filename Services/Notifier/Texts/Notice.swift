import CarameloContract

/// The booking's status as a mail's subject states it. In a mail about several bookings, the earliest case wins.
enum Headline: CaseIterable, Comparable {
    case flightCancelled, rejected, otherFlight, otherDeparture, cancelled, changed, confirmedOnOtherFlight, confirmed
}

/// A statement about a booking. Each notice is one paragraph of a mail.
enum Notice: CaseIterable {
    case welcome, confirmed, rejected, cancelled
    /// The flight was cancelled, and so was the booking.
    case seatLost
    /// Says whom to ask for a refund.
    case refund
    /// The flight was cancelled, and the passenger has a seat on another flight.
    case rebooked
    case otherFlight, otherDeparture, changed
    /// An exchange has confirmed the booking in place of another booking.
    case exchanged
    /// An exchange has cancelled the booking.
    case replaced
    /// No booking of the trip remains.
    case nothingLeft
    /// Says whom to contact if the airline's change does not suit the passenger.
    case alternatives
    case addressCorrected, resent, followUp
}

extension Notification {
    /// Nil for a welcome mail.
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

    /// The mail's paragraphs, in order.
    var notices: [Notice] {
        var notices: [Notice] =
            switch headline {
            case nil: [.welcome]
            // The booking that the rejected booking was meant to replace stays cancelled, so the mail mentions a
            // refund.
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

    /// Whether the mail confirms a booking that replaces another booking.
    var isExchange: Bool { kind == .outcome && booking.status == .confirmed && booking.replaces != nil }

    /// Whether the booking was moved to another flight. Getting a first flight does not count as a move.
    private var hasOtherFlight: Bool { before.flightID?.isEmpty == false }

    /// The notices about a change of flight or departure, followed by any advice.
    var flightNotices: [Notice] {
        if isRebooking { return [.rebooked, .alternatives] }
        if hasOtherFlight { return [.otherFlight] }
        return before.departsAt == nil ? [] : [.otherDeparture, .alternatives]
    }
}
