import CarameloContract
import CarameloSupport
import Foundation
import Testing

@testable import caramelo_bench

/// Runs the benchmark command for a few seconds. Its speed doesn't matter here.
@Suite("Benchmark command", .enabled(if: TestEnvironment.hasServers, Comment(rawValue: TestEnvironment.hint)))
struct BenchTests {
    private func bench(
        _ arguments: String..., environment: [String: String] = [:]
    ) async throws -> (results: [String: Any], page: String, progress: String) {
        let folder = TestEnvironment.folder + "/bench-\(UUID().uuidString)"
        let done = try await run(
            TestEnvironment.binaries + "/caramelo-bench", arguments + ["--json", "--report", folder],
            environment: environment)
        guard done.status == 0 else { throw TestFailure("\(done.status): \(done.errors)\(done.output)") }
        let results = try JSONSerialization.jsonObject(with: Data(done.output.utf8)) as? [String: Any] ?? [:]
        let file = try FileManager.default.contentsOfDirectory(atPath: folder).first { $0.hasSuffix(".html") }
        let page = try String(contentsOfFile: folder + "/" + (file ?? ""), encoding: .utf8)
        try FileManager.default.removeItem(atPath: folder)
        return (results, page, done.errors)
    }

    private func measurements(_ results: [String: Any], _ key: String) -> [[String: Any]] {
        results[key] as? [[String: Any]] ?? []
    }

    /// Checks that all requests were confirmed and have outcomes, and that the percentiles are sorted.
    private func checkTotals(_ measurement: [String: Any], sent: Int) {
        for key in ["sent", "confirmed", "outcomes"] { #expect(measurement[key] as? Int == sent, "\(key)") }
        #expect(measurement["rejected"] as? Int == 0)
        #expect(measurement["answers"] as? Int == measurement["asked"] as? Int)
        for key in ["confirm", "outcome"] {
            guard let latency = measurement[key] as? [String: Any] else { continue }
            let times = ["p50", "p90", "p99", "p999", "max"].compactMap { latency[$0] as? Double }
            #expect(times.count == 5 && times == times.sorted() && times[0] > 0, "\(key): \(times)")
            #expect(latency["count"] as? Int == sent)
        }
    }

    @Test("measures its own services")
    func privateRun() async throws {
        // The run reads the CPU time and memory of the servers' processes, so it gets private servers.
        try await PrivateServers.with("bench") { own in
            let (results, page, progress) = try await bench(
                "--count", "300", "--rounds", "1", "--rates", "50", "--seconds", "2", "--backlog", "200",
                "--replicas", "2", "--starts", "1", "--all-kinds", "--mails", "20", "--flights", "11000", "--tariff",
                environment: own.environment)
            let throughput = measurements(results, "throughput")
            let kinds = [
                "sale", "day", "plain", "own", "seat", "answered", "family", "change", "trip", "cancellation",
                "checkout", "rush", "browse",
            ]
            #expect(throughput.map { $0["kind"] as? String } == kinds)
            #expect(throughput.map { $0["asked"] as? Int } == [75, 240, 0, 0, 0, 300, 0, 0, 0, 0, 300, 300, 6])
            #expect(results["counted_cancelled"] as? Int == 315)
            // 240 seats for day, 45 booked in preparation for day, 300 each for seat, answered, family, change, trip,
            // checkout and rush, 6 for browse, and 704 for the warm-up, the round and the rate of sale.
            #expect(results["counted_seats"] as? Int == 3_095)
            #expect(measurements(results, "searches").map { $0["flights"] as? Int } == [1_000, 11_000])
            #expect(measurements(results, "searches").map { $0["wrong"] as? Int } == [0, 0])
            #expect(measurements(results, "mails").map { $0["confirmations"] as? Int } == [20, 20])
            for measurement in throughput.dropLast() { checkTotals(measurement, sent: 300) }
            #expect(page.contains("Processor time per search") && page.contains("a tariff of 69 rules"))
            let sales = throughput.first?["sales"] as? [String: Any]
            #expect(sales?["count"] as? Int == 75)
            #expect(sales?["mails"] as? Int == 150)
            #expect(page.contains("including their mails") && page.contains("Sales/s"))
            // The rate is rounded up to 13 sales per second.
            for measurement in measurements(results, "rates") { checkTotals(measurement, sent: 104) }
            #expect(measurements(results, "rates").count == 1)
            let parts = throughput.last?["parts"] as? [[String: Any]] ?? []
            #expect(parts.count == 10 && parts.allSatisfy { ($0["megabytes_after"] as? Double ?? 0) > 0 })
            #expect(parts.first?["processes"] as? Int == 2 && parts.last?["processes"] as? Int == 1)
            let backlog = results["backlog"] as? [String: Any]
            #expect(backlog?["requests"] as? Int == 200 && backlog?["is_complete"] as? Bool == true)
            let startUps = measurements(results, "start_ups")
            #expect(startUps.count == 6 && startUps.allSatisfy { ($0["milliseconds"] as? Double ?? 0) > 0 })
            let (booked, counted) = (results["booked"] as? Int ?? 0, results["counted"] as? Int)
            #expect(booked > 300 + 100 + 200 && counted == booked)
            #expect(progress.contains("Latency at 52 per second"))
            #expect(page.contains("<polyline") && page.contains("prefers-color-scheme: dark") && !page.contains("http"))
        }
    }

    @Test("measures waits behind a backlog")
    func scalingRun() async throws {
        let (results, page, _) = try await bench("--scaling", "--backlog", "100")
        let scaling = try #require(results["scaling"] as? [String: Any])
        let waits = measurements(scaling, "waits")
        #expect(waits.map { $0["kind"] as? String } == ["own", "change"])
        #expect(waits.allSatisfy { 1...5 ~= ($0["wait"] as? [String: Any])?["count"] as? Int ?? 0 })
        #expect(results["counted"] as? Int == 2 * 105)
        #expect(page.contains("Wait p50"))
    }

    @Test("sends a shop's day to running services as an operator, and leaves nothing booked or on sale")
    func deploymentRun() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let (results, _, _) = try await bench(
                "--against", system.amqpURL(of: "operator"), "--yes", "--count", "200", "--rounds", "1", "--rates",
                "50",
                "--seconds", "1")
            #expect(measurements(results, "throughput").map { $0["kind"] as? String } == ["day"])
            for measurement in measurements(results, "throughput") { checkTotals(measurement, sent: 200) }
            #expect(try await system.bookings("group_id IS NOT NULL") > 0)
            #expect(results["counted"] as? Int == results["booked"] as? Int)
            #expect(try await system.bookings("status = 'cancelled'") == results["booked"] as? Int)
            try await checkCleanUp(system)
        }
    }

    @Test("searches before each checkout as an operator, and counts --count and --rates in searches")
    func browsingRun() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let (results, page, _) = try await bench(
                "--against", system.amqpURL(of: "operator"), "--yes", "--kinds", "browse", "--count", "300", "--rounds",
                "1", "--rates", "60", "--seconds", "2")
            let loads = measurements(results, "throughput") + measurements(results, "rates")
            #expect(loads.count == 2)
            for (load, checkouts) in zip(loads, [6, 4]) {
                checkTotals(load, sent: checkouts)
                let searches = try #require(load["searches"] as? [String: Any])
                #expect(searches["answers"] as? Int == 50 * checkouts && searches["wrong"] as? Int == 0)
            }
            // The warm-up has 6 checkouts.
            #expect(try await system.bookings("group_id IS NOT NULL") == 16)
            #expect(page.contains("Searches/s") && page.contains("searches and"))
            try await checkCleanUp(system)
        }
    }

    @Test("cleans up when it is interrupted, including bookings without a flight")
    func interruptedDeploymentRun() async throws {
        try await TestSystem.with { system in
            let bench = try ChildProgram([
                TestEnvironment.binaries + "/caramelo-bench", "--against", system.amqpURL, "--yes", "--kinds",
                "plain,day", "--count", "20", "--rounds", "0", "--rates", "1", "--seconds", "3600",
            ])
            defer { bench.signal(SIGKILL) }
            // The warm-up books 40.
            try await eventually("a booking at the rate") { try await system.bookings() > 40 }
            bench.signal(SIGINT)
            #expect(await bench.ended() == 3)
            try await checkCleanUp(system)
        }
    }

    private func checkCleanUp(_ system: TestSystem) async throws {
        #expect(try await system.bookings("status <> 'cancelled'") == 0)
        #expect(try await system.stored("SELECT count(*) FROM flights") > 0)
        #expect(
            try await system.stored("SELECT count(*) FROM flights WHERE cancelled_at IS NULL OR seats_taken > 0") == 0)
    }

    @Test(
        "refuses wrong options with status 2",
        arguments: [
            (["--rates", "100,fast"], "'fast' is not a rate"), (["--rates", "0"], "'0' is not a rate"),
            (["--count", "0"], "--count must be from"), (["--replicas", "17"], "--replicas must be from"),
            (["--rounds", "0", "--rates", "none", "--starts", "0"], "leave nothing to do"),
            (["--seconds", "0"], "--seconds must be from"), (["--backlog", "9"], "--backlog must be from"),
            (["--against", "amqp://x", "--why"], "--against only sends load"),
            (["--against", "amqp://x", "--mails", "10"], "--against only sends load"),
            (["--against", "amqp://x", "--tariff"], "--against only sends load"),
            (["--kinds", "day,night"], "'night' is not a kind"), (["--kinds", "day,day"], "named twice"),
            (["--mails", "9"], "--mails must be from"), (["--why", "--kinds", "day"], "--why sends plain requests"),
            (["--flights", "1000"], "--flights must be from"), (["--flights", "2500"], "a multiple of 1000"),
            (["--yes"], "--yes requires --against"),
            (["--why", "--rates", "none"], "--why needs"),
            (["--scaling", "--kinds", "sale"], "does not take --kinds"),
            (["--against", "amqp://127.0.0.1:1", "--kinds", "day,sale"], "--against cannot see mails"),
            (["--against", "amqp://x", "--kinds", "browse"], "93,000 searches and 1,860 requests"),
            (["--scaling", "--rounds", "5"], "does not take --rounds"),
            (["--scaling", "--why"], "does not take --why"),
            (["--against", "amqp://user:secret@x"], "requests to amqp://x:"),
        ])
    func wrongUsage(_ arguments: [String], _ words: String) async throws {
        let done = try await run(TestEnvironment.binaries + "/caramelo-bench", arguments)
        #expect(done.status == 2 && done.errors.contains(words), "\(done.errors)")
        #expect(!done.errors.contains("secret"))
    }

    @Test("fails with status 3 if the broker can't be reached")
    func noBroker() async throws {
        let done = try await run(
            TestEnvironment.binaries + "/caramelo-bench",
            ["--against", "amqp://127.0.0.1:1", "--yes", "--rounds", "1", "--report", TestEnvironment.folder])
        #expect(done.status == 3 && done.errors.contains("127.0.0.1:1"), "\(done.errors)")
    }
}
