import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The bookings of a batch of commands, as they are stored now.
///
/// It takes all locks of the batch at once, in the order of ``BookingStore``. Command by command they would come in
/// any order, and deadlock with requests and prices.
struct LockedBookings {
    /// By request id.
    private var bookings: [String: StoredBooking] = [:]
    /// The request ids of each group that a command names.
    private var groups: [String: [String]] = [:]
    /// The flights of the bookings, and those that changes name.
    var flights: LockedFlights

    init(for commands: [InboxCommand], on connection: isolated PostgresConnection) throws(PostgresError) {
        var requestIDs: [String] = []
        var groupIDs: [String] = []
        var cancelled: Set<Subject> = []
        var flightIDs: [String] = []
        for command in commands {
            if case .booking(let id) = command.subject { requestIDs.append(id) }
            if case .group(let id) = command.subject { groupIDs.append(id) }
            switch command {
            case .cancel, .cancelGroup: if let subject = command.subject { cancelled.insert(subject) }
            case .change(let change): if let id = change.message.flightID { flightIDs.append(id) }
            default: break
            }
        }
        groups = try connection.members(ofGroups: groupIDs).mapValues { $0.map(\.requestID) }
        requestIDs += groups.values.joined()
        flights = try LockedFlights([], on: connection)
        if requestIDs.isEmpty { return }
        let stored = try connection.bookings(
            where: "request_id = ANY(\(requestIDs)::text[]) ORDER BY number FOR UPDATE")
        update(stored)
        let customers = stored.filter { !cancelled.isDisjoint(with: subjects(relatedTo: .booking($0.requestID))) }
            .map(\.customer)
        if !customers.isEmpty {
            try connection.run(
                "SELECT 1 FROM customers WHERE email = ANY(\(customers)::text[]) ORDER BY email FOR UPDATE")
        }
        flights = try LockedFlights(stored.compactMap(\.flightID) + flightIDs, on: connection)
    }

    /// `nil` if no such request is stored.
    subscript(requestID: String) -> StoredBooking? { bookings[requestID] }

    /// `nil` if no such group is stored.
    func members(of groupID: String) -> [StoredBooking]? { groups[groupID]?.compactMap { bookings[$0] } }

    mutating func update(_ changed: [StoredBooking]) {
        for booking in changed { bookings[booking.requestID] = booking }
    }

    /// The subjects whose earlier commands come first: a booking and its group, or a group and its members.
    func subjects(relatedTo subject: Subject?) -> [Subject] {
        switch subject {
        case .booking(let id): [.booking(id)] + (bookings[id]?.groupID.map { [.group($0)] } ?? [])
        case .group(let id): [.group(id)] + (groups[id] ?? []).map(Subject.booking)
        case let other?: [other]
        case nil: []
        }
    }

    /// The request ids of the bookings that a command about this subject may change.
    func requestIDs(of subject: Subject?) -> [String] {
        switch subject {
        case .booking(let id): [id]
        case .group(let id): groups[id] ?? []
        default: []
        }
    }

    /// What becomes of a command that the booking's state does not allow now; `nil` if it allows all its actions.
    /// - Parameter publisher: the name in the command's key.
    func obstacle(to actions: [BookingState.Action], on booking: StoredBooking, by publisher: String?) -> Execution? {
        for state in booking.states(hasDeparted: flights[booking.flightID]?.hasDeparted ?? false) {
            for action in actions {
                switch state.permits(action, isPublisher: publisher != nil) {
                case .allowed: continue
                case .later: return .waits(.outcome)
                case .refused(let reply): return .reply(reply)
                }
            }
        }
        return nil
    }
}

extension StoredBooking {
    /// Whether a message whose key names this publisher, or none, may act on it.
    func isVisible(to publisher: String?) -> Bool { publisher == nil || self.publisher == publisher }
}
