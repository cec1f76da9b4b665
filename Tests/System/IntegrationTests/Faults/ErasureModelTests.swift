import CarameloClient
import CarameloContract
import CarameloRandom
import CarameloSupport
import Foundation
import Testing

/// Erases random people one by one. A service is killed after a random step of each erasure, which is then repeated.
/// `CARAMELO_TEST_SEED` reproduces a run, and `CARAMELO_TEST_PEOPLE` lengthens it.
@Suite("Erasures with failures", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ErasureModelTests {
    private struct Letter: Equatable {
        let id: String
        let messageID: String
        /// The whole letter, as JSON.
        let body: String
    }

    /// Each step of an erasure, as a crash point and the service that reaches it. Only an erasure that leaves nothing
    /// reaches the ``completionSteps``.
    private static let steps = [
        ("received:inbox:customer.forget", "booking-intake"), ("stored:inbox:customer.forget", "booking-intake"),
        ("confirmed:inbox:customer.forget", "booking-intake"), ("searched:erasure", "dead-letter"),
        ("purged:erasure", "dead-letter"),
    ]
    private static let completionSteps = [
        ("reported:erasure", "dead-letter"), ("received:booking-intake.mails:erasure.completed", "booking-intake"),
        ("stored:booking-intake.mails:erasure.completed", "booking-intake"),
    ]

    private let folder = TestEnvironment.folder + "/moments-" + UUID().uuidString

    @Test("leave nothing of the person that they do not name, and change nobody else's data")
    func model() async throws {
        let seed = SeededGenerator.seed
        print("CARAMELO_TEST_SEED=\(seed) erases the same people again")
        var random = SeededGenerator(seed: seed)
        let count = ProcessInfo.processInfo.environment["CARAMELO_TEST_PEOPLE"].flatMap { Int($0) } ?? 2
        let contacts = ModelPerson.Contact.allCases.shuffled(using: &random)
        // The last two people are never erased.
        var people =
            ((0..<count).map { contacts[$0 % contacts.count] } + [.agency, .corrected])
            .enumerated().map { ModelPerson(number: $0, contact: $1) }
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try await TestSystem.with(
            ["booking-intake", "pricing", "candy-accounting", "stats", "dead-letter"],
            environment: ["CARAMELO_CRASH_POINTS": folder], isLong: true
        ) { system in
            for index in people.indices {
                try await people[index].createBookings(&random, system)
                try await people[index].createLetters(&random, system)
            }
            let letterCount = people.flatMap(\.letters).count
            try await eventually("the letters are stored") { try await letters(system).count == letterCount }
            try await system.expectExactStatistics()
            let report = try await system.report()
            for index in 0..<count {
                let before = try await data(except: people[index], system)
                try await erase(&people[index], &random, system)
                #expect(try await data(except: people[index], system) == before, "\(people[index])")
            }
            var after = try await system.report()
            // The report counts only the comments that remain.
            after.comments = report.comments
            #expect(after == report, "\(after) was \(report)")
        }
    }

    private func erase(_ person: inout ModelPerson, _ random: inout SeededGenerator, _ system: TestSystem) async throws
    {
        let command = JSON.encode(person.command)
        let id = "erasure-" + person.prefix
        try await failing(after: random.one(of: Self.steps), person, id: id, system)

        // The sender repeats the message, or an operator runs the command.
        if random.happens(50) {
            let reply = try await system.client.ask("customer.forget", command, id: id, timeout: .hang)
            let named = try #require(try JSON.decode(CommandReply.self, from: reply).letters)
            try await expectNoTrace(of: person, except: named, system)
        }
        let named = try await forget(person, system)
        try await expectNoTrace(of: person, except: named, system)

        // The operator purges the person's letters among those that are named, and repeats the command.
        let stored = try await letters(system).filter { named.contains($0.id) }
        let own = stored.filter { $0.body.contains(person.marker) }.map(\.id)
        if !own.isEmpty {
            let purge = #"{"ids": \#(own), "purge": true, "by": "Eva", "why": "erasure"}"#
            _ = try await system.client.ask("dead-letter.discard", Array(purge.utf8), timeout: .hang)
            try await eventually("they are purged") { try await !letters(system).contains { own.contains($0.id) } }
        }
        // Only an agency's letters may belong to other people, and their erasure then stays open.
        let foreign = stored.map(\.id).filter { !own.contains($0) }
        #expect(foreign.isEmpty || person.contact == .agency, "\(person)")
        if foreign.isEmpty {
            try await failing(after: random.one(of: Self.completionSteps), person, id: id + "2", system)
        }
        #expect(try await forget(person, system).sorted() == foreign.sorted(), "\(person)")
        try await expectNoTrace(of: person, except: [], system)
        guard foreign.isEmpty else { return }
        let ofPerson = "booking_number IN (SELECT number FROM bookings WHERE request_id LIKE '\(person.prefix)%')"
        try await eventually("no hash is left") {
            try await system.stored("SELECT count(*) FROM open_erasures WHERE \(ofPerson)") == 0
        }

        guard person.contact == .own else { return }
        try await person.orderAgain(system)
        let order = person.letters.last
        try await eventually("the order is stored") { try await letters(system).contains { $0.messageID == order } }
        for id in [id, id + "2"] { _ = try await system.client.ask("customer.forget", command, id: id, timeout: .hang) }
        #expect(try await letters(system).contains { $0.messageID == order }, "a repeated message purged a later order")
    }

    /// Sends the person's erasure, gives up when a service is killed at a crash point, and restarts that service.
    private func failing(after step: (String, String)?, _ person: ModelPerson, id: String, _ system: TestSystem)
        async throws
    {
        let (crashPoint, service) = try #require(step)
        try Data().write(to: URL(filePath: folder + "/" + crashPoint))
        let sender = Task {
            try await system.client.ask("customer.forget", JSON.encode(person.command), id: id, timeout: .hang)
        }
        defer { sender.cancel() }
        try await eventually("\(service) is killed at \(crashPoint)") { !system.replicas(of: service)[0].isRunning }
        sender.cancel()
        try system.crash(service)
        try await system.ready()
    }

    /// Runs `bookings forget`, and returns the ids of the dead letters that it names.
    private func forget(_ person: ModelPerson, _ system: TestSystem) async throws -> [String] {
        let result = try await run(
            TestEnvironment.binaries + "/bookings", ["forget", "--json", "--yes"] + person.arguments,
            environment: system.environment)
        let reply = try JSON.decode(CommandReply.self, from: Array(result.output.utf8))
        let named = try #require(reply.letters, "\(person): \(result)")
        #expect(result.status == (named.isEmpty ? 0 : 1), "\(person): \(result)")
        return named
    }

    private func expectNoTrace(of person: ModelPerson, except named: [String], _ system: TestSystem) async throws {
        let left = try await letters(system).filter { $0.body.contains(person.marker) && !named.contains($0.id) }
        #expect(left == [], "\(person)")
        // The inbox keeps the command itself until its result is published.
        try await eventually("the inbox is empty") { try await system.stored("SELECT count(*) FROM inbox") == 0 }
        #expect(try await system.tables(with: person.marker) == 0, "\(person)")
        #expect(try await !system.redisDump().lowercased().contains(person.marker), "\(person)")
    }

    /// The dead letters of all other people, and checksums of their rows.
    private func data(except person: ModelPerson, _ system: TestSystem) async throws -> [String] {
        let others = "SELECT number FROM bookings WHERE request_id NOT LIKE '\(person.prefix)%'"
        let rows = [
            "bookings t WHERE number IN (\(others))", "booking_changes t WHERE booking_number IN (\(others))",
            "comments t WHERE booking_number IN (\(others))", "groups t WHERE group_id NOT LIKE '\(person.prefix)%'",
            "(SELECT email, points, bookings FROM customers) t WHERE email NOT LIKE '%\(person.marker)%'",
        ]
        var data = try await letters(system).filter { !$0.messageID.hasPrefix(person.prefix) }.map { "\($0)" }
        for rows in rows {
            data.append(
                "\(rows): \(try await system.stored("SELECT coalesce(sum(hashtext(t::text)), 0) FROM \(rows)"))")
        }
        return data
    }

    /// The dead letters of any status.
    private func letters(_ system: TestSystem) async throws -> [Letter] {
        let listed = try await run(
            TestEnvironment.binaries + "/dead-letter",
            ["list", "--status", "all", "--json", "--wait", "\(Int(hangSeconds))"], environment: system.environment)
        try #require(listed.status == 0, "\(listed.errors)")
        return try listed.output.split(separator: "\n").map { line in
            let letter = try JSON.object(Array(line.utf8))
            return Letter(
                id: letter["id"]?.string ?? "", messageID: letter["message_id"]?.string ?? "", body: String(line))
        }
    }
}
