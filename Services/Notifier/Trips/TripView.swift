import CarameloContract

/// booking-intake's snapshot of the bookings of a trip that share an address, and of what one transaction did to them.
struct TripView: Sendable {
    enum Result {
        case found(TripView)
        /// The booking is alone at its address, has another address by now, or booking-intake does not know the event.
        case none
        /// A member has changed between the two queries.
        case changed
        /// booking-intake has not replied for this long.
        case unavailable(for: Duration)
    }

    /// The members that are not pending, ordered by booking number.
    private(set) var members: [(member: TripMember, booking: BookingOutcome)] = []
    private let hasPending: Bool
    let queriedAt: Timestamp

    /// Queries the list of members, and then their bookings. A single reply with all bookings could exceed the message
    /// size limit.
    static func read(for event: Notification, from intake: any Intake) async -> Result {
        let queriedAt = Timestamp.now
        let lookup = await intake.booking(event.booking.requestID, tripAt: event.tripTime)
        if case .unavailable(let time) = lookup { return .unavailable(for: time) }
        guard case .found(let own) = lookup, let trip = own.trip, event.isDescribed(by: own) else { return .none }

        let decided = trip.filter { $0.state != .pending }
        var view = TripView(hasPending: decided.count < trip.count, queriedAt: queriedAt)
        var bookings = [own.requestID: own]
        let otherIDs = decided.map(\.requestID).filter { $0 != own.requestID }
        for lookup in await intake.lookUp(otherIDs.map { BookingLookup($0) }) {
            if case .unavailable(let time) = lookup { return .unavailable(for: time) }
            if case .found(let booking) = lookup { bookings[booking.requestID] = booking }
        }
        for member in decided {
            guard var booking = bookings[member.requestID], booking.version == member.version,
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
}

extension Notification {
    /// Whether the trip in a reply to `query.booking` is the trip of this event's mail.
    fileprivate func isDescribed(by reply: BookingOutcome) -> Bool {
        if isRepetition { return true }
        // The reply lists the bookings at the current address, but the other events need a mail to the former address.
        if events.count > 1, reply.email?.lowercased() != email?.lowercased() { return false }
        let notice = reply.trip?.first { $0.requestID == reply.requestID }?.notice
        let isCancelledSince = booking.status == .confirmed && reply.status == .cancelled
        return notice?.eventID == id || notice?.includedEventIDs?.contains(id) == true || isCancelledSince
    }
}
