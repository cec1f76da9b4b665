import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

/// The state of a transaction that executes ordered commands: the locked rows, and the decisions that are not stored
/// yet.
///
/// Consecutive commands about different bookings form a *round*. These commands share only seats, which ``state``
/// counts in memory. They can therefore be decided one by one, and then stored together with a few statements.
struct UnitOfWork {
    let sale: SaleSettings
    let parser: CommandParser
    let logger: Logger
    var state: Reservations
    /// The rows of the bookings in ``state``, by request id.
    private(set) var rows: [String: StoredBooking] = [:]
    /// The earlier edits of the current round's bookings.
    var editLog = EditLog()
    /// The decisions of the current round.
    var decided: [(delivery: Delivery, author: String, decision: CommandDecision)] = []

    func rows(of bookings: [Booking]) -> [StoredBooking] { bookings.compactMap { rows[$0.requestID] } }

    mutating func update(_ stored: [StoredBooking]) {
        for row in stored {
            rows[row.requestID] = row
            state.bookings[row.requestID] = row.booking
        }
    }

    /// Splits the commands into rounds. A new round begins whenever a command changes a booking that an earlier command
    /// of the current round also changes.
    func rounds<Command>(of commands: [Command], accessSet: (Command) -> AccessSet) -> [[Command]] {
        var rounds: [[Command]] = [[]]
        var current: Set<String> = []
        for command in commands {
            let requestIDs = state.requestIDs(of: accessSet(command).writes)
            if !current.isDisjoint(with: requestIDs) {
                rounds.append([])
                current = []
            }
            rounds[rounds.count - 1].append(command)
            current.formUnion(requestIDs)
        }
        return rounds
    }

    /// Stores the round's decisions, except for their seats, and adds the events to the commands' results.
    /// - Parameter executions: keyed by command number.
    mutating func storeRound(completing executions: inout [Int: Execution], on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        editLog.store(executions, changes: decided.flatMap(\.decision.changes), state, on: connection)
        try storeCancellations(on: connection)
        let events = Dictionary(grouping: try storeChanges(on: connection), by: \.booking.bookingNumber)
        let trips = try GroupRows.trips(of: decided.flatMap(\.decision.moved), on: connection)
        for (delivery, _, decision) in decided {
            var result = CommandResult(decision.reply)
            if let trip = decision.moved.first?.groupID.flatMap({ trips[$0] }),
                let broken = BrokenTrip(trip, afterMoving: Set(decision.moved.map(\.requestID)))
            {
                result.reply?.list([broken])
            }
            result.changes = decision.changes.flatMap { events[$0.booking.number] ?? [] }
            result.cancelled = rows(of: decision.cancellations.filter { $0.status == .confirmed })
            // A message that has waited since release 0.3 may have taken effect without its events being published.
            let repeated = decision.cancellations.filter { delivery.isRepeat && $0.status == .cancelled }
            result.outcomesToPublish = result.cancelled + rows(of: repeated)
            executions[delivery.id] = .done(result)
        }
        decided = []
    }

    private mutating func storeCancellations(on connection: isolated PostgresConnection) throws(PostgresError) {
        var confirmed: [(booking: StoredBooking, author: String?)] = []
        for (_, author, decision) in decided {
            CancellationRows.request(
                for: decision.cancellations.filter { $0.status == .pending }, by: author, on: connection)
            confirmed += rows(of: decision.cancellations.filter { $0.status == .confirmed }).map { ($0, author) }
        }
        CustomerRows.takePointsBack(of: confirmed.map(\.booking), on: connection)
        update(try CancellationRows.markCancelled(confirmed, on: connection))
    }

    private mutating func storeChanges(on connection: isolated PostgresConnection) throws(PostgresError)
        -> [BookingChanged]
    {
        let changes = decided.flatMap(\.decision.changes)
        if changes.isEmpty { return [] }
        let numbers = ChangeLog.nextNumbers(of: changes.map(\.booking.number), on: connection)
        update(try ChangeRows.apply(changes, on: connection))
        var effective: [NewChange] = []
        for (_, author, decision) in decided {
            for change in decision.changes {
                guard let before = change.before.orNil, let row = rows[change.booking.requestID] else { continue }
                effective.append(NewChange(booking: row, before: before, author: author))
            }
        }
        return try ChangeLog.record(effective, reason: .requested, numberedBy: numbers, on: connection)
    }
}
