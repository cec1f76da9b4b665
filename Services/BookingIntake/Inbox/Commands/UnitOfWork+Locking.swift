import CarameloContract
import CarameloPostgres
import Logging

extension UnitOfWork {
    /// Acquires all locks of a transaction at the start, in the order that ``Database`` defines. Locking command by
    /// command would acquire them in an arbitrary order, and could deadlock with the handlers of requests and prices.
    /// - Parameter accessSets: any number of access sets that can be batched, or a single other access set.
    init(
        locking accessSets: [AccessSet], sale: SaleSettings, parser: CommandParser, logger: Logger,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let clock = connection.enqueue("SELECT \(milliseconds: "now()") AS now_ms")
        self.init(sale: sale, parser: parser, logger: logger, state: Reservations(now: .now))
        for accessSet in accessSets where !accessSet.creates.isEmpty {
            // The new bookings join the groups of the changed bookings.
            let ids = state.requestIDs(of: accessSet.writes)
            GroupRows.lock(ofBookingsWhere: "request_id = ANY(\(ids)::text[])", on: connection)
        }
        try lockBookings(of: accessSets.flatMap { $0.writes + $0.creates }, on: connection)
        var cancelled: [Booking] = []
        var flights: [String?] = []
        for accessSet in accessSets {
            switch accessSet.seats {
            case .untouched:
                break
            case .freed:
                cancelled += state.bookings(of: accessSet.writes)
            case .moved(let target):
                let moving = state.bookings(of: accessSet.writes).filter { !$0.isOnFlight(target) }
                flights += moving.flatMap { [$0.flightID, target] }
            case .exchanged(let targets):
                cancelled += state.bookings(of: accessSet.writes)
                flights += accessSet.flights(ofExchangeFor: targets, in: state)
            case .scheduled(let command):
                let stored = try connection.run("SELECT schedule_of(\(command.flightID)) AS schedule")
                if let former = Schedule(try stored[0].optionalString("schedule")), command.changesTimes(of: former) {
                    try lockPassengers(of: command.flightID, on: connection)
                } else {
                    flights.append(command.flightID)
                }
            case .vacated(let flight, let targets):
                try lockPassengers(of: flight, and: targets, on: connection)
            }
        }
        if !cancelled.isEmpty {
            let customers = rows(of: cancelled).map(\.customer)
            connection.enqueue(
                "SELECT FROM customers WHERE email = ANY(\(customers)::text[]) ORDER BY email FOR UPDATE")
        }
        // If the commands only free seats, their flights are not locked until the counts are stored.
        if !flights.isEmpty {
            state.seats = try SeatCounts.lock(
                flights: (flights + cancelled.map(\.flightID)).compactMap(\.self), on: connection)()
        }
        state.now = try connection.rows(of: clock)[0].time("now_ms")
    }

    private mutating func lockBookings(of subjects: [Subject], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        let groups = subjects.compactMap { if case .group(let id) = $0 { id } else { nil } }
        state.groups = try GroupRows.members(ofGroups: groups, on: connection).mapValues { $0.map(\.requestID) }
        let ids = state.requestIDs(of: subjects)
        if ids.isEmpty { return }
        update(
            try BookingRows.select(where: "request_id = ANY(\(ids)::text[]) ORDER BY number FOR UPDATE", on: connection)
        )
        // An exchange may have added members to a group while this transaction waited for the locks.
        let hasNewMembers = state.groups.values.contains { members in
            !Set(members.compactMap { state.bookings[$0]?.replacedBy }).isSubset(of: members)
        }
        if hasNewMembers { try lockBookings(of: subjects, on: connection) }
    }

    private mutating func lockPassengers(
        of flight: String, and others: [String] = [], on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let locked = try PassengerRows.lock(flight: StoredKey(flight), and: others.map(StoredKey.init), on: connection)
        update(locked.seated)
        state.seats = SeatInventory(locked.flights)
    }
}
