import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Rebuild of the statistics", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct RebuildTests {
    static let services = ["booking-intake", "pricing", "candy-accounting", "stats"]

    @Test("starts when Redis is empty, is shown in reports, and restores exact statistics while new bookings come in")
    func emptyRedis() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            try await system.load("a", 600)
            try await system.waitUntilSettled(600)
            try await system.expectExactStatistics()
            async let more: Void = system.load("b", 600)
            try await system.holdingRebuilds { () async throws in
                try await system.redis("FLUSHDB")
                #expect(try await system.report().rebuilding == true)
            }
            try await more
            try await system.waitUntilSettled(1200)
            try await system.expectExactStatistics()
            let verified = try await system.stats("verify")
            #expect(verified.status == 0 && verified.output.contains("equal: 1,200"), "\(verified)")
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("succeeds although stats, candy-accounting and booking-intake are killed meanwhile")
    func killedMeanwhile() async throws {
        try await TestSystem.with(Self.services) { system in
            try system.start("stats")
            try system.start("booking-intake")
            try await system.load("a", 3000)
            try await system.waitUntilSettled(3000)
            for process in system.replicas(of: "candy-accounting") { process.signal(SIGKILL) }
            try await system.redis("FLUSHDB")
            try await eventually("the rebuild has started") {
                try await system.redis("HGET", "stats:control", "left") != ""
            }
            try system.crash("stats")
            try await eventually("some bookings are counted again") { try await system.report().bookingsConfirmed > 0 }
            try system.crash("booking-intake")
            #expect(try await system.report().rebuilding == true)
            try system.crash("candy-accounting")
            try await system.expectExactStatistics()
        }
    }

    @Test("restores candies that were lost with candy-accounting's queue, which verify reports until then")
    func candiesLost() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 100)
            try await system.waitUntilSettled(100)
            try await system.expectExactStatistics()
            for process in system.replicas(of: "candy-accounting") { process.signal(SIGKILL) }
            try await system.load("b", 200)
            try await system.waitUntilSettled(300)
            try await eventually("all bookings are counted") {
                try await system.report().bookingsConfirmed == system.expectedReport().bookingsConfirmed
            }
            let verified = try await system.stats("verify", "--seconds", "0", "--json")
            #expect(verified.status == 1 && verified.output.contains(#""with_candies":"#), "\(verified)")
            try await system.broker("DELETE", "queues/\(system.name)/candy-accounting.confirmed")
            try await system.declareTopology()
            try system.crash("candy-accounting")
            try await system.expectExactStatistics()
            #expect(try await system.stats("verify").status == 0)
        }
    }

    @Test("starts when a cancellation finds no candies to subtract")
    func candiesDeleted() async throws {
        try await TestSystem.with { system in
            var child = SampleRequest()
            child.age = 9
            try await system.client.publish(ClientMessage("booking.request", child.body), timeout: .hang)
            try await system.load("a", 50)
            try await system.waitUntilSettled(51)
            try await system.expectExactStatistics()
            let base = try await system.redis("HGET", "stats:control", "base")
            try await system.redis("DEL", "stats:\(base):candies:0:0")
            let body = Array(#"{"request_id": "\#(child.id)"}"#.utf8)
            try await system.client.publish(ClientMessage("booking.cancel", body), timeout: .hang)
            try await eventually("a rebuild has started") {
                try await system.redis("HGET", "stats:control", "base") != base
            }
            try await system.expectExactStatistics()
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("is not started by new candy settings, which do not affect candies already counted")
    func newCandySettings() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 100)
            try await system.waitUntilSettled(100)
            try await system.expectExactStatistics()
            let before = try await system.report().candies
            try system.crash("candy-accounting", environment: ["CANDY_MAX_AGE": "20"])
            try await eventually("stats knows the new setting") {
                try await system.redis("HGET", "stats:control", "candy_max_age") == "20"
            }
            // Reconciliation compares only unchanged parts, so wait for a few checkpoints.
            let seen = try #require(Int(try await system.redis("HGET", "stats:control", "checkpoint")))
            try await eventually("three checkpoints more") {
                try await Int(system.redis("HGET", "stats:control", "checkpoint")) ?? 0 >= seen + 3
            }
            #expect(try await system.report().candies == before)
            #expect(try await system.stats("verify").status == 0)
        }
    }

    @Test("starts with a new REPORT_TIME_ZONE, and a replica with the old one stops counting")
    func newTimeZone() async throws {
        try await TestSystem.with(Self.services, environment: ["REPORT_TIME_ZONE": "Pacific/Kiritimati"]) { system in
            try await system.load("a", 100)
            try await system.waitUntilSettled(100)
            let old = try #require(system.replicas(of: "stats").first)
            try system.start("stats", environment: ["REPORT_TIME_ZONE": "Pacific/Pago_Pago"])
            // A replica notices the other zone only when it counts an event, and only a burst reaches both replicas.
            var sent = 100
            try await eventually("the old replica waits") {
                try await system.load("b\(sent)", 200)
                sent += 200
                try await system.waitUntilSettled(sent)
                return try await old.get("readyz").body.contains("Pago_Pago")
            }
            old.signal(SIGTERM)
            try await eventually("all is counted") {
                let report = try await system.report()
                let expected = try await system.expectedReport()
                return report.rebuilding == nil && report.figures == expected.figures
            }
            // The dates in these two zones always differ.
            let today = Day(of: .now, secondsFromGMT: -11 * 3600)
            let yesterday = Day(of: Timestamp.now.advanced(bySeconds: -86_400), secondsFromGMT: -11 * 3600)
            let days = try await system.report(ReportQuery(from: yesterday, to: today))
            #expect(try await days.figures == system.report().figures)
        }
    }

    @Test("starts if Redis has an earlier format without months, refunds and daily counts")
    func earlierFormat() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 200)
            try await system.waitUntilSettled(200)
            try await eventually("it is counted") { try await system.report().bookingsConfirmed > 0 }
            let script = """
                for _, kind in ipairs({'all:*', 'month*', 'counts:*'}) do
                    for _, key in ipairs(redis.call('KEYS', 'stats:*:' .. kind)) do redis.call('DEL', key) end
                end
                redis.call('HSET', 'stats:control', 'zone', 'America/Bogota')
                """
            try await system.redis("EVAL", script, "0")
            try system.crash("stats")
            try await system.expectExactStatistics()
        }
    }

    @Test("ignores a process that was frozen before the rebuild and resumes afterwards")
    func frozen() async throws {
        try await TestSystem.with(Self.services) { system in
            let frozen = try #require(system.replicas(of: "stats").first)
            async let one: Void = system.load("a", 1000)
            try await eventually("it counts") { try await system.report().bookingsConfirmed > 0 }
            frozen.signal(SIGSTOP)
            try await one
            try system.start("stats")
            let rebuilt = try await system.stats("rebuild")
            #expect(rebuilt.status == 0 && rebuilt.output.contains("rebuilt"), "\(rebuilt)")
            frozen.signal(SIGCONT)
            try await system.waitUntilSettled(1000)
            try await system.expectExactStatistics()
        }
    }

    @Test(
        "keeps rejections for unknown destinations, but not their names")
    func unknownDestinations() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 50)
            let requests = (0..<60).map { number in
                var request = SampleRequest()
                request.destination = number.isMultiple(of: 10) ? "Cali" : "Invented \(number)"
                request.more = [#", "expires_at": "2020-01-01T00:00:00Z""#, #", "flight_id": """#, ""][number % 3]
                return request
            }
            try await system.client.publish(
                requests.map { ClientMessage("booking.request", $0.body) }, timeout: .hang)
            try await system.waitUntilSettled(110)
            for isRebuilt in [false, true] {
                if isRebuilt { #expect(try await system.stats("rebuild").status == 0) }
                try await system.expectExactStatistics()
                #expect(try await system.redis("--scan", "--pattern", "*Invented*").isEmpty)
                #expect(try await system.report(ReportQuery(destination: "Cali")).bookingsRejected == 4)
                #expect(try await system.stats("verify").status == 0)
            }
        }
    }

    @Test("corrects statistics that differ from PostgreSQL, which verify reports until then")
    func verify() async throws {
        try await TestSystem.with(Self.services) { system in
            try await system.load("a", 100)
            try await system.waitUntilSettled(100)
            try await system.expectExactStatistics()
            let base = try await system.redis("HGET", "stats:control", "base")
            for process in system.replicas(of: "stats") { process.signal(SIGTERM) }
            for process in system.replicas(of: "stats") { await process.end() }
            // Make Redis count one booking too many.
            try await system.redis("HINCRBY", "stats:\(base):sums:0", "confirmed", "1")
            try await system.redis("HINCRBY", "stats:\(base):of:Cartagena", "bookings", "1")
            let different = try await system.stats("verify", "--seconds", "0")
            #expect(different.status == 1 && different.output.contains("PostgreSQL"), "\(different)")
            let json = try await system.stats("verify", "--seconds", "0", "--json")
            #expect(json.status == 1 && json.output.contains(#""equal":false"#), "\(json)")
            try system.crash("stats")
            try await eventually("the statistics are rebuilt") {
                try await system.redis("HGET", "stats:control", "base") != base
            }
            try await system.expectExactStatistics()
            try await eventually("the old statistics are deleted") {
                try await system.redis("--scan", "--pattern", "stats:\(base):*").isEmpty
            }
            #expect(try await system.stats("verify").status == 0)
        }
    }

    @Test("refuses invalid settings of the subcommands with status 78")
    func invalidSettings() async throws {
        let binary = TestEnvironment.binaries + "/stats"
        for command in ["verify", "rebuild"] {
            let done = try await run(binary, [command], environment: ["REDIS_URL": "http://nowhere"])
            #expect(done.status == 78 && done.errors.contains("REDIS_URL"), "\(done)")
        }
        let unreachable = try await run(binary, ["rebuild"], environment: ["REDIS_URL": "redis://127.0.0.1:1/0"])
        #expect(unreachable.status == 69)
        let broker = try await run(binary, ["verify"], environment: ["AMQP_URL": "nonsense"])
        #expect(broker.status == 78 && broker.errors.contains("AMQP_URL"), "\(broker)")
    }
}
