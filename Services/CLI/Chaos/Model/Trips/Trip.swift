/// The commands that book and then modify one trip, with the replies that their sender has received.
///
/// A trip schedules its own flights, and no other command refers to these flights or to the trip's bookings. Each
/// command therefore has one correct effect. A command that is refused stays refused, so a late duplicate has no effect
/// either.
package struct Trip: Sendable, Hashable {
    /// Commands that are published on one channel without waiting. The next round begins when all have a reply and no
    /// booking is pending. Each command shares a booking with its predecessor, so their order is guaranteed.
    package struct Round: Sendable, Hashable {
        package var links: [Chain.Link]
        /// The first reply to each link, by its index.
        package var replies: [Int: Reply] = [:]
        /// Whether a command may have been delivered twice, in which case a reply may belong to the duplicate.
        package var isDisturbed = false
        /// The reply to a `query.trip` that was sent together with the commands.
        package var during: TripView?
        /// The reply to a `query.trip` at the end of the round.
        package var after: TripView?

        package init(_ links: [Chain.Link]) { self.links = links }
    }

    /// The `group_id`, if the trip has a group. The request ids are `ID.0`, `ID.1` and so on.
    package var id: String
    /// The fare of the trip's destination, which does not change.
    package var fare: Fare
    /// Whether the routing keys end in the publisher's name.
    package var isNamed: Bool
    package var rounds: [Round] = []

    package init(_ id: String, at fare: Fare, isNamed: Bool) {
        self.id = id
        self.fare = fare
        self.isNamed = isNamed
    }

    package var commands: [Command] { rounds.flatMap(\.links).map(\.command) }

    /// The state that all commands must produce.
    package var finalState: TripState {
        var state = TripState(of: self)
        for link in rounds.flatMap(\.links) { state.apply(link) }
        return state
    }

    /// The requests that must be stored, including those of rejected exchanges.
    package var requestIDs: [String] { finalState.sales.flatMap { $0.map(\.id) } }

    /// Marks as pending the bookings that the last round both requests and cancels, if the view shows them as
    /// confirmed. A booking that is cancelled while pending is first confirmed and then cancelled, in two transactions,
    /// so a view may show the state in between.
    package func markingPending(in view: TripView) -> TripView {
        var before = self
        before.rounds = rounds.dropLast()
        let earlier = before.finalState.view.members
        var view = view
        for (id, member) in finalState.view.members
        where earlier[id] == nil && member.status == .cancelled && member.replacedBy == nil {
            guard view.members[id]?.status == .confirmed else { continue }
            view.members[id] = nil
            view.pending.insert(id)
        }
        return view
    }
}

/// The bookings of a trip at one moment, as `query.trip` returns them. An unknown trip has no members.
package struct TripView: Sendable, Hashable, CustomStringConvertible {
    package struct Member: Sendable, Hashable {
        package var status: Outcome.Status
        package var details: Details
        package var replaces: String?
        package var replacedBy: String?

        package init(_ status: Outcome.Status, _ details: Details, replaces: String? = nil, replacedBy: String? = nil) {
            self.status = status
            self.details = details
            self.replaces = replaces
            self.replacedBy = replacedBy
        }
    }

    package var groupID: String?
    /// The decided bookings by request id.
    package var members: [String: Member] = [:]
    /// The request ids of the pending bookings.
    package var pending: Set<String> = []

    package init() {}

    /// Whether this view is consistent with a state. A pending booking only has to exist in the state.
    func shows(_ state: TripView) -> Bool {
        groupID == state.groupID && pending.allSatisfy { state.members[$0] != nil }
            && members == state.members.filter { !pending.contains($0.key) }
    }

    package var description: String {
        let decided = members.map { id, member in
            "\(id) \(member.status.rawValue) \(member.details)" + (member.replaces.map { " replaces \($0)" } ?? "")
                + (member.replacedBy.map { " replaced by \($0)" } ?? "")
        }
        let lines = (decided + pending.map { "\($0) pending" }).sorted()
        return "\(groupID ?? "no group") [\(lines.joined(separator: "; "))]"
    }
}
