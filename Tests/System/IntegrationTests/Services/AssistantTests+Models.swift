import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension AssistantTests {
    /// The fake server's models, each with the expected author of the reply: the model or the rules.
    private static let models: KeyValuePairs = [
        "right": "model", "particular": "model", "figures": "rules", "prose": "rules", "inventor": "rules",
        "cut off": "rules", "unknown tool": "rules", "many": "rules", "liar": "rules", "liar in words": "rules",
        "liar in other digits": "rules", "guide": "rules", "endless": "rules", "silent": "rules", "busy": "rules",
        "garbage": "rules", "slow": "rules", "length": "rules", "content_filter": "rules",
    ]

    @Test("takes no numbers from a language model, and falls back to the rules if the model fails")
    func models() async throws {
        // The server's standard error is ignored, because a slow model logs an error when the assistant disconnects.
        let (_, input, output) = try ChildProgram.withPipes([
            "/usr/bin/python3", projectFile("Tests/Fakes/ChatServer/server.py").path,
        ])
        // The server exits when its standard input is closed.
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
            // The assistant still replies if the API key is wrong or the server is unreachable.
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
