import CarameloContract

extension BookingOutcome {
    /// Whether `trip.exchange` has cancelled the booking.
    var isReplaced: Bool { displayStatus == .replaced }

    /// Whether the booking is confirmed, and its flight, if it has one, is still to come.
    var isUpcoming: Bool { status == .confirmed && (departsAt.map { $0 > .now } ?? true) }
}

extension Notification {
    /// A key for the combination of trip and address, used within one replica; nil if the booking is not known to
    /// belong to a trip with other bookings.
    var tripKey: String? {
        let exchanged = booking.replacedBy == nil ? booking.replaces : booking.requestID
        guard kind != .welcome, let trip = booking.groupID ?? exchanged, let email else { return nil }
        return "\(trip) \(email.lowercased())"
    }

    /// Whether the mail repeats the trip's latest state, instead of announcing an event.
    var isRepetition: Bool { kind == .resent || kind == .followUp }

    /// The time with which `query.booking` selects the transaction that the mail is about. A repetition needs the
    /// latest transaction.
    var tripTime: Timestamp { isRepetition ? .latest : occurredAt }

    /// A notification for each event in the message.
    var events: [Notification] {
        tripMail.map { $0.outcomes.map(Self.outcome) + $0.changes.map(Self.change) } ?? [self]
    }

    /// Whether ``events`` has all data for the mail.
    var isWholeTrip: Bool { tripMail?.isWholeTrip == true }

    /// A notification for each booking that the mail is about.
    var parts: [Notification] { members.isEmpty ? [self] : members }

    func isAbout(_ booking: BookingOutcome) -> Bool { parts.contains { $0.booking.requestID == booking.requestID } }

    /// All bookings that the mail shows.
    var bookings: [BookingOutcome] { parts.map(\.booking) + others.upcoming }

    /// The confirmed booking in this mail that has replaced `booking`, if any.
    func successor(of booking: BookingOutcome) -> BookingOutcome? {
        bookings.first { $0.requestID == booking.replacedBy && $0.status == .confirmed }
    }

    /// The passenger whom the mail addresses: the first adult, if there is one.
    var addressee: Notification {
        (parts + others.upcoming.map(Self.outcome)).first { !$0.isForChild } ?? parts[0]
    }

    /// Creates the notification for a trip member's event from booking-intake's description of that event.
    /// - Parameter current: the reply to `query.booking`.
    init(_ notice: TripMember.Notice, of current: BookingOutcome, at time: Timestamp) {
        guard let reason = notice.reason else {
            var outcome = current.withKnownDestination
            outcome.destination = outcome.destination ?? notice.destination
            self = .outcome(outcome)
            return
        }
        var booking = current
        booking.flightID = notice.after?.flightID ?? current.flightID
        booking.departsAt = notice.after?.departsAt ?? current.departsAt
        self.init(
            id: notice.eventID, kind: .change(reason), occurredAt: time, booking: booking,
            before: notice.before ?? .init())
    }

    /// Builds the mail about a trip. Its id depends on its contents, and not on which member's event sends it.
    /// - Parameter members: must not be empty.
    func trip(_ members: [Notification], others: OtherBookings, checkedAt time: Timestamp) -> Notification {
        var trip = self
        trip.members = members
        trip.others = others
        trip.checkedAt = time
        let bookings = trip.bookings
        // A mail client discards a mail whose id it has already seen. A follow-up must not be discarded, so its own id
        // is part of the hash.
        let facts = members.map(\.id) + bookings.map { "\($0.fingerprint)" } + (kind == .followUp ? [id] : [])
        let hash = ContentHash(of: facts.map { Array($0.utf8) })
        trip.id = "\(bookings[0].requestID).trip.\(String(hash.bits, radix: 16))"
        trip.booking.email = bookings[0].email
        trip.booking.language = bookings.compactMap(\.language).first
        return trip
    }
}

/// The bookings with the same trip and address that a mail is not about.
struct OtherBookings: Sendable {
    /// The confirmed bookings whose flights have not departed.
    var upcoming: [BookingOutcome] = []
    /// Whether some bookings are not priced yet.
    var hasPending = false
    /// The flights that the passengers can no longer take in their order.
    var conflicts: [FlightConflict] = []
}
