import CarameloContract
import CarameloRandom
import CarameloRuntime
import CarameloSupport
import Foundation
import Testing

@testable import CarameloBookingIntake

/// Walks the route table, so that a new route is held to the same rules. `CARAMELO_TEST_SEED` repeats a run.
@Suite("Every route carries out a message as it reads, or not at all")
struct EveryRouteTests {
    /// The routes that other programs send. The services of two releases send each other the health queries.
    private static let routes = RouteTable.all.filter { !$0.senders.isEmpty && $0.type != HealthQuery.self }
    private static let intakeCommands = routes.filter { $0.kind == .command && $0.type != LetterQuestion.self }

    @Test("an unknown field is refused by name, unless it is null or reserved", arguments: routes.map(\.key))
    func unknownFields(key: String) throws {
        let route = try #require(RouteTable.find(key)?.route)
        var random = SeededGenerator(seed: SeededGenerator.seed)
        let folder = projectFile("Shared/AsyncAPI/examples")
        let examples = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
            .filter { $0.hasPrefix(schemaName(of: key) + ".") && !$0.contains(".answer.") }
            .map { Array(try Data(contentsOf: folder.appending(path: $0))) }
            .filter { route.problems($0).isEmpty }
        try #require(!examples.isEmpty)
        for body in examples {
            let (name, value) = random.unknownMember(near: try fields(of: key))
            func problems(_ name: String, _ value: String) throws -> [String] {
                route.problems(try body.setting(name, to: value)).map(\.field)
            }
            #expect(try problems(name, value) == [name], "\(seedHint)")
            #expect(try problems(name, "null").isEmpty && problems("x_" + name, value).isEmpty, "\(seedHint)")
        }
    }

    @Test(
        "an unknown field, a null and a republished command have no effect",
        .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"),
        arguments: intakeCommands.map(\.key))
    func effects(key: String) async throws {
        var random = SeededGenerator(seed: SeededGenerator.seed)
        let fields = try fields(of: key)
        let (name, value) = random.unknownMember(near: fields)
        try await Intake.with { intake in
            var airline = try await SampleAirline(intake)
            let start = try await airline.state()
            try await airline.send(SampleMessage(key, SampleAirline.command(key, 1).setting(name, to: value)))
            #expect(try await airline.state() == start, "\(name) has not stopped the command; \(seedHint)")

            let body = try SampleAirline.command(key, 2)
            let original = SampleMessage(key, body)
            try await airline.send(original)
            var expected = try await airline.state()
            try #require(expected != start, "the sample command has no effect")

            for field in fields where try JSON.object(body)[field] == nil {
                // A new booking.resend is meant to send another mail, so only the stored values are compared.
                try await airline.send(SampleMessage(key, body.setting(field, to: "null")))
                #expect(try await airline.state().rows == expected.rows, "\(field): null was an instruction")
            }

            try await airline.send(SampleMessage(key, SampleAirline.command(key, 3)))
            try await airline.bookAgain()
            expected = try await airline.state()
            try await airline.send(original)
            #expect(try await airline.state() == expected, "the republished command has taken effect")
        }
    }

    private var seedHint: String { "CARAMELO_TEST_SEED=\(SeededGenerator.seed)" }

    private func fields(of key: String) throws -> [String] {
        let schema = try Data(contentsOf: projectFile("Shared/AsyncAPI/schemas/\(schemaName(of: key)).json"))
        return try JSON.object(Array(schema), limit: .max)["properties"]?.object?.names.sorted() ?? []
    }
}

extension SeededGenerator {
    /// A member such as a sender would write by mistake: a known name with another word, and any value.
    fileprivate mutating func unknownMember(near fields: [String]) -> (name: String, value: String) {
        let field = one(of: fields) ?? "field"
        let name = one(of: ["new_\(field)", "\(field)_value", "\(field)Text", "the \(field)", "\(field)ñ"]) ?? ""
        return (name, one(of: ["true", "false", "0", "17", #""""#, #""B""#, "[]", #"{"a": 1}"#]) ?? "")
    }
}

extension [UInt8] {
    fileprivate func setting(_ name: String, to value: String) throws -> [UInt8] {
        var draft = try JSON.Draft(self)
        draft.set(name, to: Array(value.utf8))
        return draft.body
    }
}
