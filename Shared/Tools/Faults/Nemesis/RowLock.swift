import CarameloChecking
import CarameloHarness
import CarameloModel
import CarameloPostgres
import CarameloVerifier

/// The fault `row-locked`: an open transaction locks two bookings, two flights and a customer, as a forgotten psql
/// session would. Commands that need these rows must wait without being lost, and must not delay any other command.
///
/// The fault sends its own commands through the load, so that they are checked like all other commands.
struct RowLock: Sendable {
    /// The commands for one set of bookings.
    private struct Commands {
        /// The bookings that are made before the rows are locked.
        var earlier: [PlannedCommand] = []
        /// The commands that are sent while the rows are locked.
        var later: [PlannedCommand] = []
    }

    let testbed: Testbed
    let session: Session
    let step: Schedule.Step
    /// Whether the run has no faults that can delay commands. Only then are the unrelated commands sent and checked.
    let hasOnlyRoutineFaults: Bool

    private var generator: Generator { session.generator }
    private var timeout: Duration { hasOnlyRoutineFaults ? session.timeout : .seconds(step.length) }

    /// Holds the locks for the length of the step, and then until the unrelated commands have taken effect.
    /// - Returns: a finding for each unrelated command that had no effect while the rows were locked.
    func run() async throws -> [Verdict.Finding] {
        let (blocked, unrelated) = (blockedCommands, hasOnlyRoutineFaults ? unrelatedCommands : Commands())
        let unconfirmed = try await complete(blocked.earlier + unrelated.earlier)
        if hasOnlyRoutineFaults, let planned = unconfirmed.first {
            throw TestFailure("\(planned.id) got no outcome before the lock")
        }
        return try await testbed.withDatabase { database in
            try await lockRows(on: database)
            await send(blocked.later.filter { $0.after.map(session.probe.isDecided) ?? true })
            try await testbed.pause(until: .now + .seconds(step.length))
            return try await complete(unrelated.later).map { planned in
                Verdict.Finding(
                    kind: "stalled", subject: planned.command.requestIDs[0],
                    problem: "\(planned.kind.rawValue) had no effect while unrelated rows were locked")
            }
        }
    }

    // MARK: The rows

    private var lockedBookings: [String] { [id("locked-changed"), id("locked-cancelled")] }
    /// The load books seats on the first flight, and its chains move bookings to and from the second flight.
    private var lockedFlights: [String] { [generator.roomyFlights[0], generator.flightsOfChains[1].flight] }
    private var lockedCustomer: String { generator.address(1) }

    /// Leaves a transaction open, which ends when the connection is closed.
    private func lockRows(on database: PostgresConnection) async throws {
        let locks: [(sql: String, keys: [String])] = [
            ("SELECT 1 FROM bookings WHERE request_id = ANY ($1::text[]) FOR UPDATE", lockedBookings),
            ("SELECT 1 FROM customers WHERE email = ANY ($1::text[]) FOR UPDATE", [lockedCustomer]),
            ("SELECT 1 FROM flights WHERE flight_id = ANY ($1::text[]) FOR UPDATE", lockedFlights),
        ]
        try await eventually("the rows are locked", within: timeout / .seconds(1)) {
            // Closing rolls back a failed attempt. Attempts time out long before PostgreSQL would look for a deadlock.
            await database.close()
            try await database.execute(
                script: "SET idle_in_transaction_session_timeout = 0; SET lock_timeout = '100ms'; BEGIN")
            for (sql, keys) in locks {
                let rows = try await database.query(sql, [.texts(keys)])
                if hasOnlyRoutineFaults, rows.count < keys.count { throw TestFailure("a row is missing among \(keys)") }
            }
            return true
        }
    }

    // MARK: The commands

    /// Each of the later commands needs one locked row.
    private var blockedCommands: Commands {
        Commands(
            earlier: [
                request("locked-changed"), request("locked-cancelled"), request("flight-cancelled", onFlight: 0),
                request("customer-cancelled", by: lockedCustomer),
            ],
            later: [
                change("locked-changed"), cancel("locked-cancelled"), cancel("flight-cancelled"),
                cancel("customer-cancelled"), request("flight-booked", onFlight: 0),
                request("customer-booked", by: lockedCustomer),
            ])
    }

    private var unrelatedCommands: Commands {
        Commands(
            earlier: [request("free-changed"), request("free-cancelled", onFlight: 1)],
            later: [change("free-changed"), cancel("free-cancelled"), request("free-booked", onFlight: 1)])
    }

    /// The text before the dot is unique to the step, and gives all commands of the step the same publisher.
    private func id(_ name: String) -> String { "\(generator.prefix)-l\(Int(step.begins)).\(name)" }

    /// - Parameter flight: an index into the generator's roomy flights.
    private func request(_ name: String, onFlight flight: Int? = nil, by email: String? = nil) -> PlannedCommand {
        let flight = flight ?? (session.setup.requiresFlight ? 2 : nil)
        let destination = flight.map { generator.destinations[$0] } ?? generator.destinationWithoutFlights
        var fields: [String: Value] = [
            "passenger_name": .text("Ana"), "passenger_age": .integer(30),
            "email": .text(email ?? generator.address(2)), "destination": .text(destination),
        ]
        fields["flight_id"] = flight.map { .text(generator.roomyFlights[$0]) }
        return PlannedCommand(.request, .request(SentRequest(id: id(name), fields: fields)), id: id(name))
    }

    private func change(_ name: String) -> PlannedCommand {
        PlannedCommand(.change, .correct(id(name), name: "Bea", revision: 1), id: id(name) + ".change", after: id(name))
    }

    private func cancel(_ name: String) -> PlannedCommand {
        PlannedCommand(.cancel, .cancel(id(name)), id: id(name) + ".cancel", after: id(name))
    }

    private func send(_ commands: [PlannedCommand]) async {
        await withDiscardingTaskGroup { group in
            for planned in commands { group.addTask { await session.load.perform(planned) } }
        }
    }

    /// Sends commands and waits for their events.
    /// - Returns: the commands whose events have not arrived within the timeout.
    private func complete(_ commands: [PlannedCommand]) async throws -> [PlannedCommand] {
        await send(commands)
        let deadline = ContinuousClock.now + timeout
        while !commands.allSatisfy(hasEvent), .now < deadline { try await Task.sleep(for: .milliseconds(100)) }
        return commands.filter { !hasEvent($0) }
    }

    private func hasEvent(_ planned: PlannedCommand) -> Bool {
        let id = planned.command.requestIDs[0]
        return switch planned.kind {
        case .change: session.probe.seen.changes[id] != nil
        case .cancel: session.probe.seen.outcomes[id]?.cancelled != nil
        default: session.probe.isDecided(id)
        }
    }
}
