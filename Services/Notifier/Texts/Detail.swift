import CarameloContract

/// A row in a mail's list of booking details.
enum Detail: CaseIterable {
    case number, passenger, formerPassenger, origin, destination, flight, departure, arrival
    case formerFlight, formerDeparture
    case fare, discount, tax, petTax, total, points, confirmedAt, rejectedAt, cancelledAt, request
    /// These rows appear only in the totals of an exchange.
    case replacedTotal, difference

    /// Nil if the mail has no such row.
    func value(in notification: Notification, _ style: MailStyle) -> String? {
        let booking = notification.booking
        let before = notification.before
        let isChange = booking.status == .confirmed && !notification.isConfirmation
        func amount(_ minor: Int?) -> String? {
            minor.map { style.wording.amount($0, Currency(known: booking.currency)) }
        }
        /// Formats a component of the price. A mail about a change shows only the total.
        func part(_ minor: Int?) -> String? { isChange ? nil : amount(minor) }
        func decided(_ event: String) -> String? { booking.event == event ? style.time(booking.occurredAt) : nil }

        switch self {
        case .number: return "\(booking.bookingNumber)"
        case .passenger: return notification.name.map { style.wording.passenger($0, age: booking.passengerAge) }
        // A corrected address may belong to another person, who must not learn the former name.
        case .formerPassenger: return before.email == nil ? before.passengerName?.sanitizedName : nil
        case .origin: return booking.origin
        case .destination: return booking.destination
        case .flight: return booking.flightID
        case .departure:
            return booking.flightID == nil ? nil : booking.departsAt.map { style.departure($0, of: booking) }
        case .arrival: return booking.arrivesAt.map { style.arrival($0, of: booking) }
        case .formerFlight: return before.flightID == "" ? nil : before.flightID
        case .formerDeparture: return before.departsAt.map { style.departure($0, of: booking) }
        case .fare: return part(booking.baseFare)
        case .discount: return booking.discount == 0 ? nil : part(booking.discount.map { -$0 })
        case .tax: return part(booking.tax)
        case .petTax: return booking.petTax == 0 ? nil : part(booking.petTax)
        case .total: return amount(booking.totalPrice)
        // Points stay with the address under which the booking was confirmed.
        case .points:
            return notification.isConfirmation && before.email == nil ? booking.loyaltyPoints.map { "\($0)" } : nil
        case .confirmedAt:
            return isChange ? nil : booking.confirmedAt.map(style.time) ?? decided(RoutingKey.bookingConfirmed)
        case .rejectedAt: return decided(RoutingKey.bookingRejected)
        case .cancelledAt: return booking.isReplaced ? nil : decided(RoutingKey.bookingCancelled)
        case .replacedTotal, .difference: return nil
        case .request: return booking.requestID.isSafeID ? booking.requestID : nil
        }
    }
}
