import CarameloClient
import CarameloContract
import CarameloHarness
import CarameloLocking

/// Measures maintenance tasks and queries on a large database, and their effect on concurrent bookings.
struct Maintenance {
    struct Result: Codable, Sendable {
        let name: String
        let seconds: Double
        /// The longest time from a request to its outcome while the task ran.
        let longestOutcomeMilliseconds: Double
        /// The longest wait for a table or row lock. Locks are sampled five times per second.
        let longestLockMilliseconds: Int
        /// Whether every request that was sent during the task has its outcome.
        let isComplete: Bool
    }

    let testbed: Testbed
    let session: Session
    /// The number of stored bookings.
    let count: Int

    /// The background load in bookings per second.
    static let rate = 20
    private static let day = 86_400.0
    private var system: TestSystem { testbed.system }

    /// Measures all tasks in order. The database must have the schema of release 0.2, and the services must be stopped.
    func run() async throws -> [Result] {
        let today = Day(of: .now)
        let past = today.advanced(by: -1_000)
        return [
            try await measure("start, and migration from 0.2") {
                try testbed.start()
                try await system.ready()
            },
            try await measure("index of flights, old notes") {
                try await waitUntil(
                    "EXISTS (SELECT FROM pg_index WHERE indisvalid AND indexrelid = to_regclass('bookings_of_flights'))"
                )
                try await waitUntil("NOT EXISTS (SELECT FROM askers)")
            },
            try await measure("index of addresses") {
                let index = "indexrelid = to_regclass('bookings_of_addresses')"
                try await waitUntil("EXISTS (SELECT FROM pg_index WHERE indisvalid AND \(index))")
            },
            try await measure("rebuild of the figures") {
                try await runProgram(TestEnvironment.binaries + "/stats", "rebuild")
                let report = try await system.report(
                    ReportQuery(from: past.advanced(by: -900), to: today.advanced(by: -2)))
                guard report.sold?.count == count else { throw TestFailure("not all were counted: \(report)") }
            },
            try await measure("search for stuck bookings") {
                try await waitUntil("(SELECT pending >= \(count - 10_000) FROM checkpoints)")
            },
            try await measureQuery("list of a day", RoutingKey.queryBookings, BookingsQuery(days: past...past)),
            try await measureQuery(
                "list of a rare publisher", RoutingKey.queryBookings, BookingsQuery(publisher: "rare")),
            try await measureQuery("passengers", RoutingKey.queryPassengers, FlightQuery(flightID: "flight-0")),
            try await measureQuery(
                "search for an address", RoutingKey.queryFind, FindQuery(text: "stored2@example.com")),
            try await measureQuery("search for a name, one page", RoutingKey.queryFind, FindQuery(text: "Marta Ñáñez")),
            try await measureQuery(
                "report by months", RoutingKey.queryReport, ReportQuery(from: past, to: today, by: .month)),
            try await measureQuery("forecast", RoutingKey.queryForecast, ForecastQuery()),
            try await measure("forgetting a person") {
                let person = JSON.encode(CustomerQuery(email: "stored1@example.com"))
                try await session.client.publish(
                    ClientMessage(RoutingKey.customerForget, person), timeout: .seconds(60))
                try await waitUntil("NOT EXISTS (SELECT FROM customers WHERE email = 'stored1@example.com')")
            },
            try await measure("backup") {
                try await runProgram(
                    TestEnvironment.serversScript, "postgres", TestEnvironment.folder, "pg_dump", "--no-sync",
                    "--file=/dev/null", system.databaseURL)
            },
            try await measure("restart of PostgreSQL, Redis and the services") {
                for server in ["postgres", "redis"] {
                    for action in ["stop", "start"] { try await testbed.act(action, server) }
                }
                await system.endServices()
                try testbed.start()
                try await system.ready()
            },
        ]
    }

    private func measureQuery(_ name: String, _ key: String, _ query: some Encodable) async throws -> Result {
        try await measure(name) {
            let reply = try await session.client.ask(key, JSON.encode(query), timeout: .seconds(60))
            if let refusal = try? JSON.decode(CommandReply.self, from: reply) {
                throw TestFailure("\(key): \(refusal)")
            }
        }
    }

    private func waitUntil(_ condition: String) async throws {
        try await eventually(condition, within: 3_600) { try await system.stored("SELECT (\(condition))::int") == 1 }
    }

    private func runProgram(_ path: String, _ arguments: String...) async throws {
        let done = try await CarameloHarness.run(path, arguments, environment: system.environment, within: Self.day)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.errors)") }
    }

    private func measure(_ name: String, _ work: () async throws -> Void) async throws -> Result {
        session.log.line("Under load: \(name)")
        let isFinished = Locked(false)
        let hasEnded: @Sendable () -> Bool = { isFinished.withLock { $0 } }
        async let bookings = book(until: hasEnded)
        async let lock = maxLockTime(until: hasEnded)
        let time = try await ContinuousClock().measure {
            defer { isFinished.withLock { $0 = true } }
            try await work()
        }
        return try await Result(
            name: name, seconds: time / .seconds(1),
            longestOutcomeMilliseconds: bookings.compactMap(\.outcome?.max).max() ?? 0, longestLockMilliseconds: lock,
            isComplete: bookings.allSatisfy(\.isComplete))
    }

    private func book(until isFinished: () -> Bool) async throws -> [Measurement] {
        var all: [Measurement] = []
        repeat {
            all.append(try await session.measure(rate: Double(Self.rate), count: 2 * Self.rate))
        } while !isFinished()
        return all
    }

    private func maxLockTime(until isFinished: () -> Bool) async -> Int {
        let sql = """
            SELECT coalesce(extract(epoch FROM clock_timestamp() - min(waitstart)) * 1000, 0)::int FROM pg_locks
            WHERE NOT granted AND locktype IN ('relation', 'tuple', 'transactionid')
            """
        var longest = 0
        while !isFinished() {
            longest = max(longest, (try? await system.stored(sql)) ?? 0)
            try? await Task.sleep(for: .milliseconds(200))
        }
        return longest
    }
}
