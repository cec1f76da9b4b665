import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite(
    "Servers restored from backups", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)")
)
struct RestoreTests {
    @Test("statistics and candies are exact again after Redis starts with an old copy of its data")
    func oldRedis() async throws {
        try await PrivateServers.with("restore", only: "redis") { privateServers in
            try await TestSystem.with(servers: privateServers.servers) { system in
                try await system.load("a", 300, isMixed: false)
                try await system.waitUntilSettled(300)
                try await system.expectExactStatistics()
                // The copy has these bookings, but not their candies.
                for process in system.replicas(of: "candy-accounting") { process.signal(SIGKILL) }
                try await system.load("b", 300, isMixed: false)
                try await system.waitUntilSettled(600)
                try await eventually("all bookings are counted") {
                    try await system.report().bookingsConfirmed == system.expectedReport().bookingsConfirmed
                }
                let data =
                    try await system.redis("CONFIG", "GET", "dir").split(separator: "\n").last.map(String.init) ?? ""
                try await run("/bin/cp", ["-a", data + "/appendonlydir", data + "/copy"])
                try system.crash("candy-accounting")
                try await system.load("c", 300, isMixed: false)
                try await system.waitUntilSettled(900)
                try await system.expectExactStatistics()
                try await privateServers.act("kill", "redis")
                try await run("/bin/rm", ["-r", data + "/appendonlydir"])
                try await run("/bin/mv", [data + "/copy", data + "/appendonlydir"])
                try await privateServers.act("start", "redis")
                #expect(try await system.report().bookingsConfirmed < 900)
                try await system.load("d", 100, isMixed: false)
                try await system.waitUntilSettled(1000)
                try await system.expectExactStatistics()
                // Either log message may appear, depending on which check detects the loss first.
                let logged = system.replicas(of: "stats")[0].logged
                #expect(
                    ["Redis went back in time", "checkpoints are missing in Redis"].contains { logged.contains($0) })
            }
        }
    }

    @Test("a cancellation that Redis has lost together with stats is counted again while sales continue")
    func lostLatestEvent() async throws {
        try await PrivateServers.with("latest", only: "redis") { privateServers in
            try await TestSystem.with(servers: privateServers.servers, hasBrokerUsers: false) { system in
                let booking = try await system.book()
                try await system.expectExactStatistics()
                let data =
                    try await system.redis("CONFIG", "GET", "dir").split(separator: "\n").last.map(String.init) ?? ""
                let shop = try Shop(system)
                try await run("/bin/cp", ["-a", data + "/appendonlydir", data + "/copy"])
                try shop.send("booking.cancel", #"{"request_id": "\#(booking.requestID)"}"#, .bare)
                try await shop.wait("it is counted") { try await system.report().bookingsCancelled == 1 }
                for process in system.replicas(of: "stats") { process.signal(SIGKILL) }
                try await privateServers.act("kill", "redis")
                try await run("/bin/rm", ["-r", data + "/appendonlydir"])
                try await run("/bin/mv", [data + "/copy", data + "/appendonlydir"])
                try await privateServers.act("start", "redis")
                try system.start("stats")
                try await shop.wait("it is counted again") {
                    try shop.request(UUID().uuidString)
                    return try await system.report().bookingsCancelled == 1
                }
            }
        }
    }

    @Test(
        "statistics match PostgreSQL after it is restored from a backup")
    func oldPostgres() async throws {
        try await TestSystem.with { system in
            try await system.load("a", 200, isMixed: false)
            try await system.waitUntilSettled(200)
            let copy = NSTemporaryDirectory() + system.name + ".dump"
            defer { try? FileManager.default.removeItem(atPath: copy) }
            let dumped = try await postgres("pg_dump", "-Fc", "-f", copy, system.databaseURL)
            #expect(dumped.status == 0, "\(dumped)")
            // The backup must be older than a checkpoint.
            try await Task.sleep(for: .seconds(2))
            try await system.load("b", 200, isMixed: false)
            try await system.waitUntilSettled(400)
            try await system.expectExactStatistics()
            for process in system.replicas(of: "booking-intake") {
                process.signal(SIGTERM)
                await process.end()
            }
            try await system.drop()
            let database = system.databaseURL.replacing(system.name, with: "postgres")
            try await run("/usr/bin/psql", ["-q", database, "-c", "CREATE DATABASE \(system.name)"])
            let restored = try await postgres("pg_restore", "-d", system.databaseURL, copy)
            #expect(restored.status == 0, "\(restored)")
            #expect(try await system.stored("SELECT max(number) FROM bookings") == 200)
            try await system.adoptDatabase()
            try system.start("booking-intake")
            try await system.load("c", 150, isMixed: false)
            try await system.waitUntilSettled(350)
            try await system.expectExactStatistics()
            #expect(try await system.stats("verify").status == 0)
        }
    }

    /// Runs a PostgreSQL tool in the server's version, because older tools refuse to work.
    private func postgres(_ arguments: String...) async throws -> (status: Int32, output: String, errors: String) {
        try await run(TestEnvironment.serversScript, ["postgres", TestEnvironment.folder] + arguments)
    }
}
