import CarameloContract

extension BookingOutcome {
    /// Whether `trip.exchange` has cancelled the booking.
    var isReplaced: Bool { standing == .replaced }

    /// Whether the booking is confirmed, and its flight, if it has one, is still to come.
    var isUpcoming: Bool { status == .confirmed && (departsAt.map { $0 > .now } ?? true) }
}

extension Notification {
    /// Identifies the trip and the address within a replica; nil if the booking is known to be its whole trip.
    var tripKey: String? {
        let exchanged = booking.replacedBy == nil ? booking.replaces : booking.requestID
        guard kind != .welcome, let trip = booking.groupID ?? exchanged, let email else { return nil }
        return "\(trip) \(email.lowercased())"
    }

    /// Whether the mail repeats the latest news of the trip, instead of announcing an event.
    var isRepetition: Bool { kind == .resent || kind == .followUp }

    /// Selects the transaction that the mail is about. The margin allows for a database whose clock is ahead.
    var tripTime: Timestamp { isRepetition ? Timestamp.now.advanced(bySeconds: 86_400) : occurredAt }

    /// A notification for each booking of which the mail has news.
    var parts: [Notification] { members.isEmpty ? [self] : members }

    /// All bookings that the mail shows.
    var bookings: [BookingOutcome] { parts.map(\.booking) + others.upcoming }

    /// The booking of this mail that has replaced another booking.
    func successor(of booking: BookingOutcome) -> BookingOutcome? {
        bookings.first { $0.requestID == booking.replacedBy && $0.status == .confirmed }
    }

    /// The passenger whom the mail addresses: the first adult, if there is one.
    var addressee: Notification {
        (parts + others.upcoming.map(Self.outcome)).first { !$0.isForChild } ?? parts[0]
    }

    /// Whether the bookings of the same command may still be waiting for their prices.
    var awaitsPrices: Bool {
        kind == .outcome && booking.status != .rejected && !isCausedByAirline
    }

    /// The event that booking-intake describes, as far as a mail needs it.
    /// - Parameter present: the reply to `query.booking`.
    init(_ news: TripMember.News, of current: BookingOutcome, at time: Timestamp) {
        guard let reason = news.reason else {
            var outcome = current.withKnownDestination
            outcome.destination = outcome.destination ?? news.destination
            self = .outcome(outcome)
            return
        }
        var booking = current
        booking.flightID = news.after?.flightID ?? current.flightID
        booking.departsAt = news.after?.departsAt ?? current.departsAt
        self.init(
            id: news.eventID, kind: .change(reason), occurredAt: time, booking: booking, before: news.before ?? .init())
    }

    /// The mail about a trip that this event sends. Its id depends only on the contents, not on the event.
    /// - Parameter members: at least one.
    func trip(_ members: [Notification], others: OtherBookings, checkedAt time: Timestamp) -> Notification {
        var trip = self
        trip.members = members
        trip.others = others
        trip.checkedAt = time
        let bookings = trip.bookings
        // A mail client drops a mail whose id it knows, but a follow-up must arrive after the outdated mail.
        let facts = members.map(\.id) + bookings.map { "\($0.fingerprint)" } + (kind == .followUp ? [id] : [])
        let hash = ContentHash(of: facts.map { Array($0.utf8) })
        trip.id = "\(bookings[0].requestID).trip.\(String(hash.bits, radix: 16))"
        trip.booking.email = bookings[0].email
        trip.booking.language = bookings.compactMap(\.language).first
        return trip
    }
}

/// The bookings of a trip and address of which a mail has no news.
struct OtherBookings: Sendable {
    /// What remains booked.
    var upcoming: [BookingOutcome] = []
    /// Whether other bookings are not priced yet.
    var hasPending = false
    /// The flights that the passengers can no longer take in their order.
    var conflicts: [FlightConflict] = []
}
