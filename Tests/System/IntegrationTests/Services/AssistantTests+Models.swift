import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension AssistantTests {
    /// How each model's answer must end: its own wording, or that of the rules.
    private static let models: KeyValuePairs = [
        "right": "model", "particular": "model", "figures": "rules", "prose": "rules", "inventor": "rules",
        "cut off": "rules", "unknown tool": "rules", "many": "rules", "liar": "rules", "liar in words": "rules",
        "liar in other digits": "rules", "guide": "rules", "endless": "rules", "silent": "rules", "busy": "rules",
        "garbage": "rules", "slow": "rules",
    ]

    @Test("takes no figure from a model, and goes on without it")
    func models() async throws {
        // Its errors are left out: a model that is too slow for the assistant finds its connection closed, and says so.
        let (_, input, output) = try ChildProgram.withPipes([
            "/usr/bin/python3", projectFile("Tests/Fakes/ChatServer/server.py").path,
        ])
        // It ends with its input.
        defer { try? input.close() }
        let line = try #require(String(data: output.availableData, encoding: .utf8))
        let port = line.trimmingCharacters(in: .whitespacesAndNewlines)
        try await TestSystem.with(["booking-intake", "pricing", "stats"], isLong: true) { system in
            for (model, by) in Self.models {
                let settings = [
                    "LLM_URL": "http://127.0.0.1:\(port)/v1", "LLM_MODEL": model,
                    "LLM_API_KEY": "the key of these tests",
                ]
                let assistant = try system.start("assistant", environment: settings)
                try await system.ready()
                let reply = try await ask(system, Self.question)
                #expect(reply.by == by, "\(model): \(reply)")
                #expect(reply.text.contains(Self.price), "\(model): \(reply)")
                #expect(reply.understood == "¿Cuánto cuesta un vuelo a Cali con una mascota?", "\(model): \(reply)")
                assistant.signal(SIGTERM)
                await assistant.end()
            }
            // Neither a wrong key nor a server that is away ends the answers.
            for url in ["http://127.0.0.1:\(port)/v1", "http://127.0.0.1:1/v1"] {
                let assistant = try system.start("assistant", environment: ["LLM_URL": url, "LLM_MODEL": "right"])
                try await system.ready()
                #expect(try await ask(system, Self.question).text.contains(Self.price))
                assistant.signal(SIGTERM)
                await assistant.end()
            }
        }
    }
}
