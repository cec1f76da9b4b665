import CarameloClient
import CarameloContract

/// A client that calls the operations of ``LetterAPI`` over AMQP. Any replica may reply.
///
/// An operation throws a `CommandReply` if the service refuses the request, and `ClientError` if there is no reply.
struct RemoteLetterAPI: BulkLetterAPI {
    let client: BookingClient
    /// The timeout for a reply.
    let timeout: Duration

    /// Sends a request and returns the reply.
    /// - Parameter id: the command's idempotency key. By default, a new key is generated.
    func call<Value: Decodable & Sendable>(
        _ operation: LetterOperation, _ request: LetterQuestion, _ id: String? = nil, as type: Value.Type = Value.self
    ) async throws -> Value {
        switch try await client.ask(operation.routingKey, request, as: type, id: id, timeout: timeout) {
        case .answered(let value): return value
        case .failed(let reply): throw reply
        }
    }

    func list(_ request: LetterQuestion) async throws -> LetterPage { try await call(.list, request) }

    func edit(_ request: LetterQuestion, _ id: String) async throws -> LetterAction {
        try await call(.edit, request, id)
    }

    func bulkEdit(_ request: LetterQuestion, _ id: String) async throws -> BulkEditResult {
        try await call(.edit, request, id)
    }

    /// The current state of a replay; nil if it is unknown.
    func report(ofReplay id: String) async throws -> ReplayReport? {
        var request = LetterQuestion()
        request.replay = id
        return try await call(.replays, request, as: ReplayList.self).replays.first
    }

    func wholeLetter(_ id: String) async throws -> LetterDetail {
        var detail = try await call(.show, LetterQuestion(id: id), as: LetterDetail.self)
        if detail.letter.bytes == nil {
            // The body is too large for a reply, so fetch it through an export.
            var selection = LetterSelection()
            selection.ids = [id]
            var line = ""
            try await export(selection) { line += $0 }
            detail.letter.bytes = ImportedLetter(Array(line.utf8))?.message.body
        }
        return detail
    }

    /// Exports letters as JSON lines, chunk by chunk.
    func export(_ selection: LetterSelection, _ handle: (String) -> Void) async throws {
        var request = LetterQuestion(selection)
        repeat {
            let piece = try await call(.export, request, as: LetterExport.self)
            handle(piece.lines)
            request.after = piece.next
            request.skip = piece.skip
        } while request.after != nil
    }
}
