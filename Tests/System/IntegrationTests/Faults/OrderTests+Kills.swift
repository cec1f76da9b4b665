import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension OrderTests {
    private static let change = "booking.change.\(Shop.name)"
    /// The crash points on the paths that store and execute a change.
    private static let crashPoints =
        ["received", "stored", "confirmed", "acked"].map { "\($0):\(QueueName.intakeAftersales):\(change)" }
        + ["received", "stored", "published", "confirmed"].map { "\($0):inbox:\(change)" }
    /// The names recur, but no sequence directly follows itself. Without ids, the second half of A, B, A, B cannot be
    /// distinguished from a redelivery of the first half if the consumer dies between the two halves.
    private static let names = ["A", "B", "A", "C", "A", "B"]

    @Test(
        "each command of a chain takes effect once and in order, after a kill at any crash point",
        arguments: Shop.CommandStyle.allCases)
    func kills(_ style: Shop.CommandStyle) async throws {
        try await withChains(style, killedAt: Self.crashPoints.map { [$0] })
    }

    @Test(
        "each command takes effect once and in order after four kills in a row", arguments: Shop.CommandStyle.allCases)
    func repeatedKills(_ style: Shop.CommandStyle) async throws {
        let crashPoints = [Self.crashPoints[0], Self.crashPoints[1], Self.crashPoints[4]]
        try await withChains(style, killedAt: crashPoints.map { Array(repeating: $0, count: 4) })
    }

    @Test("a command that crashes its executor becomes a dead letter, and the other commands keep their order")
    func poison() async throws {
        try await CrashInjector.with { system, injector in
            let shop = try Shop(system)
            let crashPoint = "received:inbox:booking.comment.\(Shop.name)"
            try shop.request("b")
            try await shop.wait("it is confirmed") { try await system.bookings("status = 'confirmed'") == 1 }
            try injector.arm(crashPoint)
            try shop.rename("b", to: ["A", "B"])
            try shop.command("comment", "b", ["text": "Poison"])
            try shop.rename("b", to: ["A", "C"])
            try await shop.wait("a dead letter") {
                if !injector.victim.isRunning {
                    try injector.arm(crashPoint)
                    try system.start("booking-intake")
                }
                return try await !system.deadLetters().isEmpty
            }
            try await shop.expectNames(of: "b", ["A", "B", "A", "C"])
            #expect(system.replicas(of: "booking-intake").count <= 1 + 6)
            let letters = try await system.deadLetters()
            #expect(letters.map { $0["reason"] as? String } == ["killed_consumer"])
            #expect((letters.first?["body"] as? String)?.contains("Poison") == true)
            #expect(try await system.stored("SELECT count(*) FROM comments") == 0)
        }
    }

    /// Sends one chain of commands for each round, and kills booking-intake at each of the round's crash points in
    /// order.
    private func withChains(_ style: Shop.CommandStyle, killedAt rounds: [[String]]) async throws {
        try await CrashInjector.with { system, injector in
            let shop = try Shop(system, style)
            let ids = rounds.indices.map { "b\($0)" }
            // These bookings have no flight, which is possible only while their destination has none.
            for id in ids { for name in [id, "other-\(id)"] { try shop.request(name) } }
            try await shop.wait("they are stored") { try await system.bookings() == 2 * ids.count }
            try await shop.expectDone(ids.map { try shop.schedule("full-\($0)", seats: 1) })
            for id in ids { try shop.request("seated-\(id)", on: "full-\(id)") }
            try await shop.wait("all are confirmed") {
                try await system.bookings("status = 'confirmed'") == 3 * ids.count
            }
            for (id, crashPoints) in zip(ids, rounds) {
                // Freezes the replica, so that it does not reach a crash point before the point is armed.
                injector.victim.signal(SIGSTOP)
                try sendChain(about: id, shop)
                for crashPoint in crashPoints {
                    try injector.arm(crashPoint)
                    if !injector.victim.isRunning { try system.start("booking-intake") }
                    injector.victim.signal(SIGCONT)
                    try await shop.wait("it is killed at \(crashPoint)") { !injector.victim.isRunning }
                }
                try await addSeat(ifRefused: id, system)
                try system.start("booking-intake")
                // All redelivered commands come before this command.
                try await shop.expectDone([shop.command("change", id, ["passenger_name": "End"], .withReply)])
                try await shop.expectNames(of: id, Self.names + ["D", "End"])
                try await shop.wait("nothing stays stored") { try await system.storedCommands() == 0 }
                #expect(try await system.bookings("request_id = '\(id)' AND flight_id IS NULL") == 1, "\(crashPoints)")
            }
            #expect(try await system.bookings("status = 'cancelled'") == ids.count)
            #expect(try await system.stored("SELECT sum(seats_taken) FROM flights") == ids.count)
            try await expectLetters(about: ids, style, shop, system)
        }
    }

    /// Adds a seat to the full flight if the chain's flight change has already been refused. A second execution of that
    /// change would then succeed, and fail the test.
    private func addSeat(ifRefused id: String, _ system: TestSystem) async throws {
        _ = try await system.stored(
            """
            WITH added AS (
                UPDATE flights SET seats = 2 WHERE flight_id = 'full-\(id)'
                    AND EXISTS (SELECT FROM repeatable_commands WHERE request_id = '\(id)' AND field = 'flight_id')
                RETURNING 1)
            SELECT count(*) FROM added
            """)
    }

    /// Sends name changes that repeat earlier names, a flight change that is refused, a cancellation of another
    /// booking, and an unreadable command.
    private func sendChain(about id: String, _ shop: Shop) throws {
        try shop.rename(id, to: Self.names)
        try shop.command("change", id, ["flight_id": "full-\(id)"])
        try shop.command("cancel", "other-\(id)")
        try shop.send(Self.change, "no JSON about \(id)")
        try shop.rename(id, to: ["D"])
    }

    /// Expects exactly the dead letters of the chains, including letters that were still unpublished at a crash.
    private func expectLetters(
        about ids: [String], _ style: Shop.CommandStyle, _ shop: Shop, _ system: TestSystem
    ) async throws {
        var expected = Set(ids.map { "not_json_object: no JSON about \($0)" })
        if style == .bare {
            expected.formUnion(ids.map { #"flight_full: {"request_id": "\#($0)", "flight_id": "full-\#($0)"}"# })
        }
        var found: Set<String> = []
        try await shop.wait("the dead letters arrive") {
            found = Set(try await system.deadLetters().map { "\($0["reason"] ?? ""): \($0["body"] ?? "")" })
            return found.count >= expected.count
        }
        #expect(found == expected)
    }
}

/// Kills booking-intake at its crash points.
private struct CrashInjector {
    let folder: String
    let system: TestSystem

    static func with(test: String = #function, _ body: (TestSystem, CrashInjector) async throws -> Void) async throws {
        let folder = TestEnvironment.folder + "/moments-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try await TestSystem.with(
            ["booking-intake", "pricing", "dead-letter"], environment: ["CARAMELO_CRASH_POINTS": folder], isLong: true,
            test: test
        ) { try await body($0, CrashInjector(folder: folder, system: $0)) }
    }

    /// The most recently started replica.
    var victim: ServiceProcess {
        let replicas = system.replicas(of: "booking-intake")
        return replicas[replicas.count - 1]
    }

    /// Makes the next process that reaches this crash point die.
    func arm(_ crashPoint: String) throws { try Data().write(to: URL(filePath: folder + "/" + crashPoint)) }
}
