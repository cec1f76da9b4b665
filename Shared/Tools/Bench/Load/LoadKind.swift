/// A kind of load that the benchmark sends. The raw values are accepted by `--kinds` and appear in `bench.json`.
enum LoadKind: String, CaseIterable, Codable, Sendable {
    case sale, day, plain, own, seat, answered, family, change, trip, cancellation, checkout, rush, browse

    /// The sequence of commands that a script repeats.
    var pattern: [Action] {
        switch self {
        case .sale: [.sale]
        case .day:
            [
                .seat, .seat, .seat, .family, .seat, .change, .seat, .seat,
                .cancellation, .seat, .seat, .family, .seat, .change, .seat, .seat,
            ]
        case .plain, .own: [.request]
        case .seat, .answered, .checkout, .rush, .browse: [.seat]
        case .family: [.family]
        case .change: [.change]
        case .trip: [.tripChange]
        case .cancellation: [.cancellation]
        }
    }

    /// The kind that creates the bookings that this kind changes or cancels.
    var preparation: LoadKind { self == .trip ? .family : .seat }

    /// Whether the commands have a `reply_to`.
    var expectsReplies: Bool { self == .day || self == .answered || holdsSeats }

    /// Whether each seat is held before it is booked.
    var holdsSeats: Bool { self == .sale || self == .checkout || self == .rush || self == .browse }

    /// The number of seats that a checkout holds and books, which is also its number of outcomes.
    var checkoutSize: Int { self == .sale ? Action.sale.outcomes : 1 }

    /// The number of flights on which one command takes seats.
    var legs: Int { self == .sale ? 2 : 1 }

    /// The number of seats that a checkout holds on each of its flights.
    var seatsPerLeg: Int { checkoutSize / legs }

    /// The number of mails that must arrive for each checkout: the trip's confirmation and a welcome. If the number is
    /// 0, notifier runs without a mail server.
    var mails: Int { self == .sale ? 2 : 0 }

    /// The number of searches before each checkout.
    var searches: Int { self == .browse ? 50 : 0 }

    /// The number of messages sent on schedule for each outcome: the searches, or one command if there are no searches.
    var scheduledMessages: Int { max(1, searches) }

    /// Converts a value of `--count` or `--rates` to a number of outcomes. These options count searches if the kind has
    /// searches, so that all kinds cause a similar load. The result is rounded up to whole checkouts.
    func outcomes(forOption value: Int) -> Int {
        let valuePerCheckout = scheduledMessages * checkoutSize
        return (value + valuePerCheckout - 1) / valuePerCheckout * checkoutSize
    }

    /// Whether the publisher has a name and a queue for its own outcomes.
    var isFromShop: Bool { self != .plain }

    /// A plural description of the outcomes, to be printed after a number.
    var outcomes: String {
        switch self {
        case .sale: "outcomes of sales"
        case .day: "outcomes of a shop's day"
        case .plain: "plain bookings"
        case .own: "bookings of a named publisher"
        case .seat: "bookings with a seat"
        case .answered: "answered bookings with a seat"
        case .family: "bookings in families"
        case .change: "changes"
        case .trip: "changes in trips"
        case .cancellation: "cancellations"
        case .checkout: "checkouts"
        case .rush: "checkouts on one flight"
        case .browse: "checkouts after \(searches) searches each"
        }
    }
}

/// What one command does.
enum Action: Sendable {
    /// Books without a flight.
    case request
    /// Books a seat on a flight.
    case seat
    /// Books three seats as a group.
    case family
    /// Books an adult and a child on two flights as a group, for a new customer.
    case sale
    /// Corrects the name of an earlier booking.
    case change
    /// Corrects the name in the three bookings of an earlier group.
    case tripChange
    /// Cancels an earlier booking.
    case cancellation

    /// The number of outcomes that the command causes.
    var outcomes: Int {
        switch self {
        case .sale: 4
        case .family, .tripChange: 3
        case .request, .seat, .change, .cancellation: 1
        }
    }

    var isBooking: Bool { self == .request || takesSeats }
    var takesSeats: Bool { self == .seat || self == .family || self == .sale }
}
