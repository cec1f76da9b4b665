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
    /// The database's time.
    private var now = Timestamp.now
    /// The flights between which passengers may move. Other commands need no seat, and don't wait for a flight.
    var flights: LockedFlights

    init(for commands: [InboxCommand], on connection: isolated PostgresConnection) throws(PostgresError) {
        flights = try LockedFlights([], on: connection)
        let groupIDs = commands.compactMap { if case .group(let id) = $0.subject { id } else { nil } }
        groups = try connection.members(ofGroups: groupIDs).mapValues { $0.map(\.requestID) }
        let named = commands.flatMap { requestIDs(of: $0.subject) }
        if named.isEmpty { return }
        let rows = try connection.run(
            """
            SELECT \(StoredBooking.columns), \(milliseconds: "now()") AS now_ms FROM bookings b
            WHERE request_id = ANY(\(named)::text[]) ORDER BY number FOR UPDATE
            """)
        update(try rows.map { row throws(PostgresError) in try StoredBooking(row) })
        now = try rows.first?.time("now_ms") ?? now
        var cancelled: [StoredBooking] = []
        var moves: [String?] = []
        for command in commands {
            let own = requestIDs(of: command.subject).compactMap { bookings[$0] }
            switch command {
            case .cancel, .cancelGroup: cancelled += own
            case .change(let change):
                moves += own.filter(change.message.movesFlight).flatMap { [$0.flightID, change.message.flightID] }
            default: break
            }
        }
        if !cancelled.isEmpty {
            let customers = cancelled.map(\.customer)
            connection.enqueue(
                "SELECT FROM customers WHERE email = ANY(\(customers)::text[]) ORDER BY email FOR UPDATE")
        }
        if moves.isEmpty { return }
        flights = try LockedFlights((moves + cancelled.map(\.flightID)).compactMap(\.self), on: connection)
    }

    /// `nil` if no such request is stored.
    subscript(requestID: String) -> StoredBooking? { bookings[requestID] }

    /// `nil` if no such group is stored.
    func members(of groupID: String) -> [StoredBooking]? { groups[groupID]?.compactMap { bookings[$0] } }

    mutating func update(_ changed: [StoredBooking]) {
        for booking in changed { bookings[booking.requestID] = booking }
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
        for state in booking.states(hasDeparted: booking.departsAt.map { $0 <= now } ?? false) {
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
