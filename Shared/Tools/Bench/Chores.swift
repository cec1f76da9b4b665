import CarameloClient
import CarameloContract
import CarameloHarness
import CarameloLocking

/// What operators and the services do with a large database, each while bookings go on.
struct Chores {
    struct Result: Codable, Sendable {
        let name: String
        let seconds: Double
        /// The longest time from a request to its outcome meanwhile.
        let longestOutcomeMilliseconds: Double
        /// The longest wait for a lock on a table or row, of those seen five times a second.
        let longestLockMilliseconds: Int
        /// Every request of that time has its outcome.
        let isComplete: Bool
    }

    let stage: Stage
    let session: Session
    let count: Int

    /// Bookings a second.
    static let rate = 20
    private static let day = 86_400.0
    private var system: TestSystem { stage.system }

    /// Begins with the schema of release 0.2 and without services.
    func run() async throws -> [Result] {
        let today = Day(of: .now)
        let past = today.advanced(by: -1_000)
        return [
            try await measure("start, and migration from 0.2") {
                try stage.start()
                try await system.ready()
            },
            try await measure("index of flights, old notes") {
                try await until(
                    "EXISTS (SELECT FROM pg_index WHERE indisvalid AND indexrelid = to_regclass('bookings_of_flights'))"
                )
                try await until("NOT EXISTS (SELECT FROM askers)")
            },
            try await measure("index of addresses") {
                let index = "indexrelid = to_regclass('bookings_of_addresses')"
                try await until("EXISTS (SELECT FROM pg_index WHERE indisvalid AND \(index))")
            },
            try await measure("rebuild of the figures") {
                try await program(TestEnvironment.binaries + "/stats", "rebuild")
                let report = try await system.report(
                    ReportQuery(from: past.advanced(by: -900), to: today.advanced(by: -2)))
                guard report.sold?.count == count else { throw TestFailure("not all were counted: \(report)") }
            },
            try await measure("search for stuck bookings") {
                try await until("(SELECT pending >= \(count - 10_000) FROM checkpoints)")
            },
            try await ask("list of a day", RoutingKey.queryBookings, BookingsQuery(days: past...past)),
            try await ask("list of a rare publisher", RoutingKey.queryBookings, BookingsQuery(publisher: "rare")),
            try await ask("passengers", RoutingKey.queryPassengers, FlightQuery(flightID: "flight-0")),
            try await ask("search for an address", RoutingKey.queryFind, FindQuery(text: "stored2@example.com")),
            try await ask("search for a name, one page", RoutingKey.queryFind, FindQuery(text: "Marta Ñáñez")),
            try await ask("report by months", RoutingKey.queryReport, ReportQuery(from: past, to: today, by: .month)),
            try await ask("forecast", RoutingKey.queryForecast, ForecastQuery()),
            try await measure("forgetting a person") {
                let person = JSON.encode(CustomerQuery(email: "stored1@example.com"))
                try await session.client.publish(
                    ClientMessage(RoutingKey.customerForget, person), timeout: .seconds(60))
                try await until("NOT EXISTS (SELECT FROM customers WHERE email = 'stored1@example.com')")
            },
            try await measure("backup") {
                try await program(
                    TestEnvironment.serversScript, "postgres", TestEnvironment.folder, "pg_dump", "--no-sync",
                    "--file=/dev/null", system.databaseURL)
            },
            try await measure("restart of PostgreSQL, Redis and the services") {
                for server in ["postgres", "redis"] {
                    for action in ["stop", "start"] { try await stage.act(action, server) }
                }
                await system.endServices()
                try stage.start()
                try await system.ready()
            },
        ]
    }

    private func ask(_ name: String, _ key: String, _ query: some Encodable) async throws -> Result {
        try await measure(name) {
            let answer = try await session.client.ask(key, JSON.encode(query), timeout: .seconds(60))
            if let refusal = try? JSON.decode(CommandReply.self, from: answer) {
                throw TestFailure("\(key): \(refusal)")
            }
        }
    }

    private func until(_ condition: String) async throws {
        try await eventually(condition, within: 3_600) { try await system.stored("SELECT (\(condition))::int") == 1 }
    }

    private func program(_ path: String, _ arguments: String...) async throws {
        let done = try await CarameloHarness.run(path, arguments, environment: system.environment, within: Self.day)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.errors)") }
    }

    private func measure(_ name: String, _ work: () async throws -> Void) async throws -> Result {
        session.log.line("Under load: \(name)")
        let isOver = Locked(false)
        let hasEnded: @Sendable () -> Bool = { isOver.withLock { $0 } }
        async let bookings = book(until: hasEnded)
        async let lock = maxLockTime(until: hasEnded)
        let time = try await ContinuousClock().measure {
            defer { isOver.withLock { $0 = true } }
            try await work()
        }
        return try await Result(
            name: name, seconds: time / .seconds(1),
            longestOutcomeMilliseconds: bookings.compactMap(\.outcome?.max).max() ?? 0, longestLockMilliseconds: lock,
            isComplete: bookings.allSatisfy(\.isComplete))
    }

    private func book(until isOver: () -> Bool) async throws -> [Measurement] {
        var all: [Measurement] = []
        repeat { all.append(try await session.measure(rate: Double(Self.rate), count: 2 * Self.rate)) } while !isOver()
        return all
    }

    private func maxLockTime(until isOver: () -> Bool) async -> Int {
        let sql = """
            SELECT coalesce(extract(epoch FROM clock_timestamp() - min(waitstart)) * 1000, 0)::int FROM pg_locks
            WHERE NOT granted AND locktype IN ('relation', 'tuple', 'transactionid')
            """
        var longest = 0
        while !isOver() {
            longest = max(longest, (try? await system.stored(sql)) ?? 0)
            try? await Task.sleep(for: .milliseconds(200))
        }
        return longest
    }
}
