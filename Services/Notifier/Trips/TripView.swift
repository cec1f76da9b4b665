import CarameloContract

/// booking-intake's snapshot of the bookings of a trip that share an address, and of what one transaction did to them.
struct TripView: Sendable {
    /// The queried booking.
    let booking: BookingOutcome
    /// Ordered by booking number.
    var members: [TripMember]
    let queriedAt: Timestamp

    /// - Returns: nil if no other booking shares the mails of this booking.
    init?(_ reply: BookingOutcome, queriedAt: Timestamp) {
        guard let members = reply.trip else { return nil }
        booking = reply
        self.members = members
        self.queriedAt = queriedAt
    }

    /// Whether the reply is from release 0.5, which lists only confirmed bookings and does not describe their events.
    var isFromEarlierRelease: Bool { own?.version == nil }

    /// What the transaction did to the queried booking.
    var ownNotice: TripMember.Notice? { own?.notice }

    private var own: TripMember? { members.first { $0.requestID == booking.requestID } }

    /// Whether none of the members has had an event since the other view was read.
    func isUnchanged(since other: TripView) -> Bool {
        !isFromEarlierRelease
            && members.map { [$0.requestID, $0.version] } == other.members.map { [$0.requestID, $0.version] }
    }

    /// Queries each member that is not pending. A single reply with all bookings could exceed the message size limit.
    /// - Returns: nil if a query fails, or a member has changed since this view was read.
    func bookings(from intake: any Intake) async -> [(member: TripMember, booking: BookingOutcome)]? {
        let decided = members.filter { !$0.isPending }
        let found = await withTaskGroup(of: Lookup.self) { group in
            for member in decided where member.requestID != booking.requestID {
                group.addTask { await intake.booking(member.requestID) }
            }
            var found = [booking.requestID: booking]
            for await case .found(let other) in group { found[other.requestID] = other }
            return found
        }
        var bookings: [(member: TripMember, booking: BookingOutcome)] = []
        for member in decided {
            guard var current = found[member.requestID], current.email?.lowercased() == booking.email?.lowercased(),
                member.version.map({ $0 == current.version }) ?? (current.status == .confirmed)
            else { return nil }
            // No mail shows these fields, so they are removed to keep them out of follow-up messages.
            (current.phone, current.trip) = (nil, nil)
            bookings.append((member, current))
        }
        return bookings
    }
}

extension TripMember {
    var isPending: Bool { state == .pending }
}
