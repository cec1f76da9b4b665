import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloRedis
import CarameloRuntime

/// The command `stats verify`, which compares every chunk of booking numbers between PostgreSQL and Redis.
struct Verify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Checks that the statistics in Redis match the bookings that are settled in PostgreSQL.",
        discussion: """
            Reads Redis (REDIS_URL) and queries booking-intake via the broker (AMQP_URL) for counts and sums of 32,768
            booking numbers at a time. Differences are checked again for --seconds, since events may be in transit.

            Exit status: 0 equal, 1 different, 2 no reply, 69 when Redis or the broker can't be reached, 78 for a wrong
            setting.
            """)

    @Flag(help: "Print one line of JSON for each chunk that differs, and a line with the totals.")
    var json = false
    @Option(help: "How long to recheck differences, in seconds.")
    var seconds = 10

    func validate() throws {
        guard 0...3600 ~= seconds else { throw ValidationError("--seconds must be from 0 to 3600.") }
    }

    func run() async throws {
        try await withErrorReporting {
            let redis = RedisConnection(address: try RedisAddress(of: Settings()))
            let client = BookingClient(addresses: try BrokerAddresses.find(), name: "stats-verify")
            let deadline = ContinuousClock.now + .seconds(seconds)
            var comparison = Comparison()
            var chunk = 0
            while chunk == 0 || chunk * SettledChunk.size <= comparison.lastBooking {
                let found = try await compare(at: chunk, redis, client)
                if found.pair.isEqual || ContinuousClock.now > deadline {
                    comparison.add((found.pair, found.lastBooking))
                    chunk = max(chunk + 1, found.nextChunk ?? 0)
                } else {
                    try await Task.sleep(for: .milliseconds(200))
                }
            }
            await client.close()
            comparison.write(asJSON: json)
            if !comparison.differences.isEmpty { throw ExitCode(1) }
        }
    }

    /// Reads one chunk's counts and sums from booking-intake and from Redis.
    private func compare(
        at chunk: Int, _ redis: RedisConnection, _ client: BookingClient
    ) async throws -> (pair: Comparison.Pair, lastBooking: Int, nextChunk: Int?) {
        let reply = try await client.ask(
            RoutingKey.querySettled, SettledQuery(chunk: chunk), as: SettledAnswer.self, timeout: .seconds(10))
        guard case .answered(let stored) = reply else { throw ClientError.unreadable("no counts and sums") }
        let counted = try await CountedChunk(chunk, ScriptResult(redis.evaluate(Scripts.sums, ["\(chunk)"])))
        let hasOneAgeLimit = (stored.settled.confirmedFrom?.milliseconds ?? 0) >= counted.candiesSince
        let pair = Comparison.Pair(
            settled: stored.settled, counted: counted.sums,
            children: hasOneAgeLimit ? stored.settled.passengers(youngerThan: counted.candyMaxAge) : 0,
            withCandies: counted.withCandies)
        return (pair, stored.lastBooking, stored.nextChunk)
    }
}

/// The result of comparing the chunks in PostgreSQL with the chunks in Redis.
struct Comparison {
    /// One chunk, as stored in PostgreSQL (`settled`) and as counted in Redis (`counted`).
    struct Pair {
        let settled: SettledChunk
        let counted: SettledChunk
        /// The number of bookings that must have candies; 0 if some were confirmed under another age limit.
        let children: Int
        /// The number of bookings that have candies in Redis.
        let withCandies: Int
        var isEqual: Bool { settled.agrees(with: counted) && withCandies >= children }
    }

    private(set) var differences: [Pair] = []
    private(set) var lastBooking = 0
    private var chunks = 0
    private var settled = 0

    mutating func add(_ found: (pair: Pair, lastBooking: Int)) {
        chunks += 1
        lastBooking = found.lastBooking
        settled += found.pair.settled.confirmed + found.pair.settled.rejected
        if !found.pair.isEqual { differences.append(found.pair) }
    }

    func write(asJSON: Bool) {
        if asJSON {
            for pair in differences {
                line(
                    Line(
                        settled: pair.settled, counted: pair.counted, children: pair.children,
                        withCandies: pair.withCandies))
            }
            return line(Totals(equal: differences.isEmpty, chunks: chunks, settled: settled))
        }
        let summary = "\(NumberFormat.count(settled, "settled booking")) in \(NumberFormat.count(chunks, "chunk"))"
        if differences.isEmpty { return Output.standard.line("equal: \(summary)") }
        Output.standard.line("different: \(differences.count) of \(summary)")
        var table = Table([
            .number("chunk"), .text("where"), .number("confirmed"), .number("rejected"), .number("cancelled"),
            .number("prices"), .number("times"), .number("candies"),
        ])
        for pair in differences {
            for (store, sums, candies) in [
                ("PostgreSQL", pair.settled, pair.children), ("Redis", pair.counted, pair.withCandies),
            ] {
                table.add([
                    "\(sums.chunk)", "\(store)", "\(sums.confirmed)", "\(sums.rejected)", "\(sums.cancelled)",
                    "\(sums.prices)", "\(sums.times)", "\(candies)",
                ])
            }
        }
        table.write(to: .standard)
    }

    private func line(_ value: some Encodable) {
        Output.standard.line(JSON.encode(value))
    }

    private struct Line: Encodable {
        let settled: SettledChunk
        let counted: SettledChunk
        let children: Int
        let withCandies: Int

        private enum CodingKeys: String, CodingKey {
            case settled
            case counted
            case children
            case withCandies = "with_candies"
        }
    }

    private struct Totals: Encodable {
        let equal: Bool
        let chunks: Int
        let settled: Int
    }
}

/// Runs a subcommand's `body`, and converts its errors to an error message and an exit status.
func withErrorReporting(_ body: () async throws -> Void) async throws {
    func fail(_ error: any Error, _ status: Int32) -> ExitCode {
        Output.error.line("stats: \(error)")
        return ExitCode(status)
    }
    do {
        try await body()
    } catch let error as ClientError {
        throw fail(error, error.exitCode)
    } catch let error as ConfigurationError {
        throw fail(error, 78)
    } catch let error as RedisError {
        throw fail(error, 69)
    }
}
