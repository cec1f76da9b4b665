import CarameloContract

/// booking-intake's snapshot of the bookings of a trip that share an address, and of what one transaction did to them.
struct TripView: Sendable {
    enum Result {
        case found(TripView)
        /// The booking is alone at its address, or booking-intake does not know the booking.
        case none
        /// A member has changed between the two queries.
        case changed
        case forbidden
        case unavailable
    }

    /// The members that are not pending, ordered by booking number.
    private(set) var members: [(member: TripMember, booking: BookingOutcome)] = []
    private let hasPending: Bool
    /// The current state of the members and of the events' bookings, by request id.
    private var bookings: [String: BookingOutcome]

    /// Queries the list of members, and then their bookings. A single reply with all bookings could exceed the message
    /// size limit.
    static func read(for event: Notification, from intake: any Intake) async -> Result {
        let lookup = await intake.booking(event.booking.requestID, tripAt: event.tripTime)
        if case .unavailable = lookup { return .unavailable }
        if case .forbidden = lookup { return .forbidden }
        guard case .found(let own) = lookup, let trip = own.trip else { return .none }

        let decided = trip.filter { $0.state != .pending }
        var view = TripView(hasPending: decided.count < trip.count, bookings: [own.requestID: own])
        let otherIDs = Set(decided.map(\.requestID) + event.events.map(\.booking.requestID)).subtracting([own.requestID]
        )
        for lookup in await intake.lookUp(otherIDs.map { BookingLookup($0) }) {
            if case .unavailable = lookup { return .unavailable }
            if case .found(let booking) = lookup { view.bookings[booking.requestID] = booking }
        }
        for member in decided {
            guard var booking = view.bookings[member.requestID], booking.version == member.version,
                booking.email?.lowercased() == own.email?.lowercased()
            else { return .changed }
            // No mail shows these fields, so they are removed to keep them out of follow-up messages.
            (booking.phone, booking.trip) = (nil, nil)
            view.members.append((member, booking))
        }
        return .found(view)
    }

    /// The rest of the trip, for a mail about the bookings with these request ids.
    func others(besides requestIDs: Set<String>) -> OtherBookings {
        OtherBookings(
            upcoming: members.map(\.booking).filter { $0.isUpcoming && !requestIDs.contains($0.requestID) },
            hasPending: hasPending, conflicts: FlightConflict.listed(members.compactMap(\.member.outOfOrder)) ?? [])
    }

    /// Whether a mail that is made from this view announces all of the message's events that still hold. booking-intake
    /// selects the transaction by the time of the first event, and an overlapping transaction can be selected instead.
    func describes(_ message: Notification) -> Bool {
        if message.isRepetition { return true }
        let events = message.events
        // The view lists the bookings at the current address, but the other events need a mail to the former address.
        let address = bookings[message.booking.requestID]?.email
        if events.count > 1, address?.lowercased() != message.email?.lowercased() { return false }
        return events.allSatisfy { event in
            let id = event.booking.requestID
            let notice = members.first { $0.booking.requestID == id }?.member.notice
            let isCancelledSince = event.booking.status == .confirmed && bookings[id]?.status == .cancelled
            // A corrected address gets a confirmation of its own.
            let isReaddressed = event.isConfirmation && bookings[id]?.email?.lowercased() != address?.lowercased()
            return notice?.eventID == event.id || notice?.includedEventIDs?.contains(event.id) == true
                || isCancelledSince || isReaddressed || event.skipReason != nil
        }
    }
}
