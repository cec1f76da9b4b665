import CarameloContract
import CarameloSMTP
import CarameloTime

/// The texts of mails in one language, and that language's formats for amounts and times.
protocol Wording: TripWording, Sendable {
    /// The language code, as in `Content-Language`.
    var language: String { get }
    /// The request for a comment after the journey. A URL follows it.
    var invitation: String { get }
    /// The sentence after a confirmation, unless ``departurePassed`` applies.
    var goodTrip: String { get }
    var departurePassed: String { get }
    /// The prefix of the subject of a mail about an earlier departure.
    var earlierMark: String { get }
    /// The prefix of a cancelled calendar entry's title. Some calendars keep showing cancelled entries.
    var cancelledMark: String { get }

    /// - Parameter name: empty if the name is unknown.
    func greeting(_ name: String) -> String
    func welcomeSubject(airline: String?) -> String
    /// Names a booking by its number.
    func booking(_ number: Int) -> String
    func subject(_ headline: Headline, _ booking: BookingOutcome) -> String
    func sentence(_ notice: Notice, _ booking: BookingOutcome) -> String
    func warning(earlierBy length: String, _ departure: String) -> String
    /// Asks the passenger to quote the booking number with any question.
    func quote(_ number: Int) -> String
    func contact(_ contact: String) -> String
    /// The last line of the mail.
    func closing(takesReplies: Bool) -> String
    func calendarTitle(_ booking: BookingOutcome) -> String
    func label(_ detail: Detail) -> String
    func passenger(_ name: String, age: Int?) -> String
    /// - Parameter minor: the amount in hundredths. Whole amounts of pesos are written without decimals.
    func amount(_ minor: Int, _ currency: Currency) -> String
    func time(_ time: WallTime) -> String
    /// - Parameter location: the airport or city whose local time this is; nil if there is none to name.
    func departure(_ time: WallTime, location: String?) -> String
    /// Days, hours and minutes, each in the singular and the plural.
    var units: [(one: String, many: String)] { get }
}

/// The texts that appear only in mails about several bookings.
protocol TripWording {
    /// Asks the passenger to quote one of the trip's booking numbers.
    var quoteAnyNumber: String { get }

    /// - Parameter others: the number of further bookings with the same headline, at least one.
    func subject(_ headline: Headline, _ first: BookingOutcome, others: Int) -> String
    /// The sentence for a notice that applies to several bookings.
    /// - Returns: nil if the singular also fits several bookings.
    func sentence(_ notice: Notice, _ first: BookingOutcome, count: Int) -> String?
    func heading(_ heading: TripHeading) -> String
    /// Asks the passenger to get in touch, because the flights can no longer be taken in their order.
    func warning(outOfOrder conflicts: [FlightConflict]) -> String

    /// The remark after the name of a passenger who brings a pet.
    var withPet: String { get }
    /// A booking's flight and route, within a sentence.
    func flight(_ booking: BookingOutcome, departing: String?) -> String
    func move(of passengers: String, from former: String, to flight: String) -> String
    func pet(of passengers: String, isAdded: Bool, on flight: String) -> String
    func newNumbers(_ numbers: [(old: Int, new: Int)]) -> String
}

/// The headings in a mail about a trip.
enum TripHeading {
    /// The prefixes of a flight's title.
    case new, replaced, cancelled, cancelledSeats, rejected, stillBooked
    /// The titles of the totals.
    case price, newPrice, cancelledPrice
}

extension Wording {
    /// The paragraph for a notice about one or more bookings.
    /// - Parameter time: when the mail is written.
    func paragraph(_ notice: Notice, _ first: BookingOutcome, among bookings: [BookingOutcome], at time: Timestamp)
        -> String
    {
        let plural = bookings.count > 1 ? sentence(notice, first, count: bookings.count) : nil
        let text = (plural ?? sentence(notice, first)).onOneLine
        guard notice == .confirmed || notice == .exchanged else { return text }
        let isAhead = bookings.contains { $0.departsAt ?? .latest > time }
        return "\(text) \(isAhead ? goodTrip : departurePassed)"
    }

    /// Formats a duration, rounded up to minutes. A duration below two days is given in hours, because "1 day" sounds
    /// less exact.
    func length(_ seconds: Int) -> String {
        let minutes = max(1, (seconds + 59) / 60)
        let days = minutes < 2 * 1440 ? 0 : minutes / 1440
        let counts = [days, minutes / 60 - days * 24, minutes % 60]
        let parts = zip(counts, units).filter { $0.0 > 0 }.map { "\($0) \($0 == 1 ? $1.one : $1.many)" }
        return parts.joined(separator: " ")
    }
}
