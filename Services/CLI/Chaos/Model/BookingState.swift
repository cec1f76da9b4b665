/// Models a decided booking, and applies the contract's rules for changes, comments and cancellations to it.
struct BookingState: Hashable {
    var status: Outcome.Status
    var details: Details
    var comment: String?
    /// Whether the booking was cancelled together with its flight.
    var isFlightCancelled = false
    /// The last revision of each field.
    var revisions: [String: Int] = [:]
    /// The changes that have taken effect, by `message_id`.
    private var applied: [String: SentChange] = [:]
    /// The comments and refused changes with a `message_id`, in the order in which they first arrived.
    private var arrivals: [Arrival] = []

    private struct Arrival: Hashable {
        let messageID: String
        let command: Command
        /// The fields that later commands have set.
        var superseded: Set<String> = []
    }

    /// Returns the error code with which a move from one flight to another is refused, or nil if the move is allowed.
    typealias MoveRule = (_ from: String?, _ to: String) -> String?

    init(_ booking: Oracle.Booking) {
        let outcome = booking.outcome
        status = outcome.status
        details = Details(
            name: outcome.echo["passenger_name"]?.text, email: outcome.echo["email"]?.text,
            flight: booking.contents.flight)
        isFlightCancelled = booking.isFlightCancelled
        revisions = booking.revisions
    }

    /// Applies a change, a comment or a cancellation.
    /// - Returns: the expected reply.
    mutating func apply(_ command: Command, messageID: String? = nil, _ refusal: MoveRule) -> Reply {
        let position = arrivals.firstIndex { $0.messageID == messageID && $0.command == command } ?? arrivals.count
        let reply = apply(command, messageID, at: position, refusal)
        guard let messageID, position == arrivals.count else { return reply }
        switch (command, reply) {
        case (.comment, _), (.change, .refused): arrivals.append(Arrival(messageID: messageID, command: command))
        default: break
        }
        return reply
    }

    private mutating func apply(_ command: Command, _ messageID: String?, at position: Int, _ refusal: MoveRule)
        -> Reply
    {
        switch command {
        case .change(let change):
            return apply(change, messageID, at: position, refusal)
        case .comment(_, let text) where status == .confirmed || isFlightCancelled:
            if isSuperseded("comment", at: position) { return .superseded }
            comment = text
            supersede(["comment"], before: position, revision: nil)
            return .done
        case .cancel where status != .rejected:
            status = .cancelled
            return .done
        default:
            return .refused("not_confirmed")
        }
    }

    private func isSuperseded(_ field: String, at position: Int) -> Bool {
        position < arrivals.count && arrivals[position].superseded.contains(field)
    }

    /// Marks fields as superseded in the commands that arrived before `position`. If both changes have revisions,
    /// nothing is marked, because the revisions alone determine which change is later.
    private mutating func supersede(_ fields: [String], before position: Int, revision: Int?) {
        for index in 0..<position {
            if case .change(let earlier) = arrivals[index].command, earlier.revision != nil, revision != nil {
                continue
            }
            arrivals[index].superseded.formUnion(fields)
        }
    }

    private mutating func apply(_ change: SentChange, _ messageID: String?, at position: Int, _ refusal: MoveRule)
        -> Reply
    {
        if let messageID, applied[messageID] == change { return .repeated }
        let reusesRevision = Details.fields.contains { name, path in
            change.revision != nil && change.revision == revisions[name] && !isSuperseded(name, at: position)
                && ![nil, details[keyPath: path]].contains(change.details[keyPath: path])
        }
        if reusesRevision { return .refused("invalid_request") }
        guard status == .confirmed else { return .refused("not_confirmed") }
        let newer = Details.fields.filter { field in
            change.details[keyPath: field.path] != nil && isNewer(change.revision, than: revisions[field.name])
                && !isSuperseded(field.name, at: position)
        }
        if newer.isEmpty { return .superseded }
        var changed = details
        for field in newer { changed[keyPath: field.path] = change.details[keyPath: field.path] }
        if let flight = changed.flight, flight != details.flight, let code = refusal(details.flight, flight) {
            return .refused(code)
        }
        details = changed
        supersede(newer.map(\.name), before: position, revision: change.revision)
        for field in newer { revisions[field.name] = change.revision ?? revisions[field.name] }
        if let messageID { applied[messageID] = change }
        return .done
    }
}

/// Whether a change is newer than the stored value. It is, unless both have revisions and the change's revision is not
/// greater.
func isNewer(_ revision: Int?, than stored: Int?) -> Bool {
    guard let revision, let stored else { return true }
    return revision > stored
}

extension Oracle.Booking {
    /// Updates the booking with the fields that changes have set.
    mutating func correct(to details: Details) {
        let current = BookingState(self).details
        if details.name != current.name { correctedName = details.name }
        if details.email != current.email { correctedEmail = details.email }
        contents.flight = details.flight
    }
}
