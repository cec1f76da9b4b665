import CarameloContract
import CarameloLanguages
import CarameloTime

/// The English texts of mails, with the date and number formats of the United States.
struct English: Wording {
    let language = "en"
    let invitation = "After your trip, tell us how it was:"
    let goodTrip = "Have a good trip!"
    let departurePassed = "The departure time has already passed."
    let earlierMark = "EARLIER DEPARTURE!"
    let cancelledMark = "CANCELLED:"
    let units = [(one: "day", many: "days"), (one: "hour", many: "hours"), (one: "minute", many: "minutes")]

    func greeting(_ name: String) -> String { name.isEmpty ? "Hello," : "Hello \(name)," }

    func welcomeSubject(airline: String?) -> String { "Welcome" + (airline.map { " to \($0)" } ?? "") }

    func booking(_ number: Int) -> String { "Booking \(number)" }

    func subject(_ headline: Headline, _ booking: BookingOutcome) -> String {
        "Booking \(booking.bookingNumber)\(to(booking)): \(state(headline))"
    }

    func state(_ headline: Headline) -> String {
        switch headline {
        case .confirmed: "confirmed"
        case .confirmedOnOtherFlight: "confirmed on another flight"
        case .rejected: "rejected"
        case .cancelled: "cancelled"
        case .flightCancelled: "flight cancelled"
        case .otherFlight: "moved to another flight"
        case .otherDeparture: "new flight time"
        case .changed: "changed"
        }
    }

    func sentence(_ notice: Notice, _ booking: BookingOutcome) -> String {
        let to = to(booking)
        let flight = booking.flightID.map { " \($0)" } ?? ""
        return switch notice {
        case .welcome:
            "Thank you for your first booking: you are now part of our loyalty programme and earn points with every "
                + "trip."
        case .confirmed: "Your booking\(to) is confirmed."
        case .rejected: "We could not confirm your booking\(to). \(cause(booking))"
        case .cancelled: "Your booking\(to) is cancelled, and the loyalty points for its price are withdrawn."
        case .seatLost:
            "We are sorry: we had to cancel your flight\(flight)\(to), and could not give you a seat on another one. "
                + "Your booking is cancelled."
        case .refund: "For a refund or another flight, please contact us or whoever sold you the ticket."
        case .rebooked:
            "We are sorry: we had to cancel your flight\(to). We have moved you to flight\(flight), at the same price."
        case .otherFlight: "Your booking\(to) is moved to another flight:\(flight). Its price stays the same."
        case .otherDeparture: "Your flight\(flight)\(to) departs at another time. Your seat is kept."
        case .changed: "Your booking\(to) is changed. Its price stays the same."
        case .exchanged: "Your trip is changed: your new booking\(to) is confirmed."
        case .replaced: "Your booking \(booking.bookingNumber) is replaced by a new booking, and is no longer valid."
        case .nothingLeft: "You have no other upcoming flight on this trip."
        case .alternatives: "If that does not suit you, please contact us or whoever sold you the ticket."
        case .addressCorrected: "From now on, mails about this booking come to this address."
        case .resent: "We are sending this again on request. It shows the booking as it is now."
        case .followUp: "Your booking changed while our last mail was on its way. This mail replaces that one."
        }
    }

    func warning(earlierBy length: String, _ departure: String) -> String {
        "PLEASE NOTE: you now depart \(length) EARLIER, on \(departure)."
    }

    func quote(_ number: Int) -> String { "If you have a question, please quote booking number \(number)." }

    func contact(_ contact: String) -> String { "Contact: \(contact)" }

    func closing(takesReplies: Bool) -> String {
        "This message is automatic; " + (takesReplies ? "you can reply to it." : "please do not reply to it.")
    }

    func calendarTitle(_ booking: BookingOutcome) -> String {
        "Flight" + (booking.flightID.map { " \($0)" } ?? "") + to(booking)
    }

    func to(_ booking: BookingOutcome) -> String {
        guard let destination = booking.destination else { return "" }
        return (booking.origin.map { " from \($0)" } ?? "") + " to \(destination)"
    }

    func cause(_ outcome: BookingOutcome) -> String {
        let destination = outcome.destination ?? "that destination"
        let details = (outcome.problems ?? []).compactMap { field($0.field) }
        return switch outcome.reason {
        case .invalidRequest where details.isEmpty:
            "The request that we received contains an error. Please contact the shop or agency where you booked."
        case .invalidRequest: "These details are missing or wrong: " + details.joined(separator: ", ") + "."
        case .expired: "The request expired before we could handle it."
        case .unknownDestination: "We do not fly to the destination you asked for."
        case .unknownFlight: "The flight you asked for does not exist."
        case .wrongDestination: "The flight you asked for does not go to \(destination)."
        case .flightDeparted: "The flight you asked for has departed."
        case .flightCancelled: "The flight you asked for was cancelled."
        case .flightFull: "The flight you asked for has no free seats."
        case .group: "Another passenger of your group could not be booked, so nobody was."
        case .saleClosed: "The flight you asked for is not on sale."
        case .noPromotion: "The promotion does not apply to this booking."
        case .priceChanged: "The price changed before we could book."
        case .alreadySeated, .holdUsed: "This passenger already has a booking on this flight."
        default: ""
        }
    }

    /// The words for a field that the passenger has filled in; nil for a field that only the shop knows.
    private func field(_ name: String) -> String? {
        switch name {
        case "passenger_name": "passenger's name"
        case "passenger_age": "passenger's age"
        case "email": "e-mail address"
        case "destination": "destination"
        case "has_pet": "pet"
        case "has_promotion": "promotion"
        case "flight_id": "flight"
        case "phone": "phone number"
        case "language": "language"
        default: nil
        }
    }

    func label(_ detail: Detail) -> String {
        switch detail {
        case .number: "Booking number"
        case .passenger: "Passenger"
        case .origin: "Origin"
        case .destination: "Destination"
        case .fare: "Fare"
        case .discount: "Discount"
        case .tax: "Taxes"
        case .petTax: "Pet fee"
        case .total: "Total"
        case .points: "Loyalty points"
        case .confirmedAt: "Confirmed on"
        case .rejectedAt: "Rejected on"
        case .cancelledAt: "Cancelled on"
        case .request: "Request"
        case .replacedTotal: "Price before the change"
        case .difference: "Difference"
        case .formerPassenger: "Passenger before"
        case .flight: "Flight"
        case .formerFlight: "Flight before"
        case .departure: "Departure"
        case .arrival: "Arrival"
        case .formerDeparture: "Departure before"
        }
    }

    func passenger(_ name: String, age: Int?) -> String {
        age.map { "\(name) (\($0) \($0 == 1 ? "year" : "years"))" } ?? name
    }

    func amount(_ minor: Int, _ currency: Currency) -> String {
        currency.write(minor, .english, isShort: minor.isMultiple(of: 100), isCoded: true, minus: "−")
    }

    func time(_ time: WallTime) -> String { "\(dateAndHour(time)) (\(time.zone))" }

    func departure(_ time: WallTime, location: String?) -> String {
        let weekday = LocalizedFormatter(language: .english).long(time.day).prefix { $0 != "," }
        return "\(weekday), \(dateAndHour(time))\(location.map { ", \($0) time" } ?? "") (\(time.zone))"
    }

    private func dateAndHour(_ time: WallTime) -> String {
        let month = LocalizedFormatter(language: .english).name(ofMonth: time.day.month)
        return "\(month) \(time.day.day), \(time.day.year), \(time.twelveHourMinute) "
            + (time.isBeforeNoon ? "AM" : "PM")
    }
}
