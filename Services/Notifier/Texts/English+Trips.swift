import CarameloContract

extension English: TripWording {
    var quoteAnyNumber: String { "If you have a question, please quote one of the booking numbers." }

    func subject(_ headline: Headline, _ first: BookingOutcome, others: Int) -> String {
        let state = headline == .confirmedOnOtherFlight ? "confirmed, with a change of flight" : state(headline)
        return "\(booking(first.bookingNumber))\(to(first)) and \(others) more: \(state)"
    }

    func sentence(_ notice: Notice, _ first: BookingOutcome, count: Int) -> String? {
        let to = to(first)
        let flight = first.flightID.map { " \($0)" } ?? ""
        return switch notice {
        case .confirmed: "Your \(count) bookings are confirmed."
        case .rejected: "We could not confirm your \(count) bookings. \(cause(first))"
        case .cancelled:
            "Your \(count) bookings\(to) are cancelled, and the loyalty points for their prices are withdrawn."
        case .seatLost:
            "We are sorry: we had to cancel your flight\(flight)\(to), and could not give you seats on another one. "
                + "Your \(count) bookings on that flight are cancelled."
        case .otherFlight:
            "Your \(count) bookings\(to) are moved to another flight:\(flight). Their prices stay the same."
        case .otherDeparture: "Your flight\(flight)\(to) departs at another time. Your seats are kept."
        case .changed: "Your \(count) bookings are changed. Their prices stay the same."
        case .exchanged: "Your trip is changed: your \(count) new bookings are confirmed."
        case .replaced: "Your \(count) former bookings are replaced, and are no longer valid."
        case .addressCorrected: "From now on, mails about these bookings come to this address."
        case .resent: "We are sending this again on request. It shows the trip as it is now."
        case .followUp: "Your trip changed while our last mail was on its way. This mail replaces that one."
        case .welcome, .refund, .rebooked, .alternatives, .nothingLeft: nil
        }
    }

    func heading(_ heading: TripHeading) -> String {
        switch heading {
        case .new: "New"
        case .replaced: "Replaced"
        case .cancelled: "Cancelled"
        case .cancelledSeats: "Cancelled for these passengers only"
        case .rejected: "Not booked"
        case .stillBooked: "Still booked"
        case .price: "Price of all bookings"
        case .newPrice: "New price"
        case .cancelledPrice: "Price of the cancelled bookings"
        }
    }

    func warning(outOfOrder conflicts: [FlightConflict]) -> String {
        let list = conflicts.map { "flight \($0.later) departs before flight \($0.earlier) arrives" }
        return "Your flights do not fit together: \(list.joined(separator: "; ")). "
            + "Please contact us to change one of these flights."
    }

    var withPet: String { "with a pet" }

    func flight(_ booking: BookingOutcome, departing: String?) -> String {
        (booking.flightID.map { "flight \($0)" } ?? "the trip") + to(booking) + (departing.map { " on \($0)" } ?? "")
    }

    func move(of passengers: String, from former: String, to flight: String) -> String {
        "For \(passengers), \(flight) replaces \(former)."
    }

    func pet(of passengers: String, isAdded: Bool, on flight: String) -> String {
        "\(passengers) will now travel \(isAdded ? "with" : "without") a pet on \(flight)."
    }

    func newNumbers(_ numbers: [(old: Int, new: Int)]) -> String {
        let list = numbers.map { "\($0.new) instead of \($0.old)" }.joined(separator: ", ")
        return "Your booking \(numbers.count == 1 ? "number is" : "numbers are") now \(list)."
    }
}
