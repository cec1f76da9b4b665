import CarameloConnections
import CarameloContract
import CarameloHTTP
import CarameloLanguages
import Synchronization

/// A client for the Chat Completions API of OpenAI, llama.cpp, Ollama and vLLM.
struct ChatServer: Sendable {
    /// A request failed, or its response can't be used.
    struct Failure: Error, CustomStringConvertible {
        let description: String
        /// Whether the server has answered 429 (too many requests).
        var isRateLimit = false
    }

    /// A message of a conversation.
    struct Message: Encodable, Sendable {
        let role: String
        let content: String
    }

    let url: String
    let model: String
    let key: String?
    let files: TLSFiles

    private static let maxResponseSize = 1 << 20
    /// The alternative endings of a request's JSON, which are tried in order if the server responds with status 400.
    /// Most servers accept the first. The others are for OpenAI's reasoning models, the latest of which call functions
    /// only if reasoning is off. Reasoning tokens count towards the token limit.
    private static let dialects = [
        ",\"temperature\":0,\"max_tokens\":2000}", ",\"max_completion_tokens\":2000}",
        ",\"max_completion_tokens\":2000,\"reasoning_effort\":\"none\"}",
    ]
    private let dialect = Dialect()
    /// The values of `finish_reason` with which a model ends its message itself. Any other reason, such as a token
    /// limit or a content filter, may have cut the message off.
    private static let regularEndings = [
        "stop", "tool_calls", "function_call", "eos", "eos_token", "stop_sequence", "end_turn",
    ]

    /// The index of the dialect that the server accepted last.
    private final class Dialect: Sendable { let index = Atomic(0) }

    /// Requests the next message of a conversation.
    /// - Parameters:
    ///   - extraFields: further members of the request as JSON, each preceded by a comma.
    ///   - seconds: the timeout. After an aborted request, a server may be unresponsive for minutes.
    /// - Returns: the message in the response; nil if the model has not finished it.
    func complete(
        _ messages: [Message], extraFields: String = "", seconds: Int
    ) async throws(Failure) -> JSON.Object? {
        let start = "{\"model\":\(Self.json(model)),\"stream\":false,\"messages\":\(Self.json(messages))\(extraFields)"
        let caller = Caller()
        let known = dialect.index.load(ordering: .relaxed)
        var (status, body) = try await caller.post(self, start + Self.dialects[known], seconds)
        for index in Self.dialects.indices where status == 400 && index != known {
            (status, body) = try await caller.post(self, start + Self.dialects[index], seconds)
            if status == 200 { dialect.index.store(index, ordering: .relaxed) }
        }
        guard status == 200 else {
            let reason = String(decoding: body.prefix(300), as: UTF8.self).printable
            throw Failure(description: "HTTP status \(status): \(reason)", isRateLimit: status == 429)
        }
        let object = try? JSON.object(body, limit: Self.maxResponseSize)
        guard let choice = object?["choices"]?.array?.first?.object, let message = choice["message"]?.object else {
            throw Failure(description: "no message in the answer")
        }
        let ending = choice["finish_reason"]?.string?.lowercased() ?? ""
        return ending.isEmpty || Self.regularEndings.contains(ending) ? message : nil
    }

    static func json(_ value: some Encodable) -> String {
        // Wrapped in an array, since a bare string is not a JSON document.
        String(decoding: JSON.encode([value]).dropFirst().dropLast(), as: UTF8.self)
    }

    /// Sends the request on its own thread, since libcurl blocks.
    private actor Caller {
        private nonisolated let thread = ConnectionThread(name: "model")
        nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
        deinit { thread.stop() }

        func post(_ server: ChatServer, _ body: String, _ seconds: Int) throws(Failure) -> (status: Int, body: [UInt8])
        {
            var headers = ["Content-Type: application/json"]
            if let key = server.key { headers.append("Authorization: Bearer \(key)") }
            do throws(HTTPClient.Failure) {
                let client = try HTTPClient(
                    seconds: seconds, maxResponseSize: ChatServer.maxResponseSize, headers: headers,
                    files: server.files,
                    isDirect: false)
                return try client.ask(server.url, posting: body)
            } catch {
                throw Failure(description: error.description)
            }
        }
    }
}
