import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// The operations that imports and bulk edits need. ``LetterAPI`` implements them in this process, and
/// ``RemoteLetterAPI`` calls them over AMQP.
protocol BulkLetterAPI: Sendable {
    func list(_ request: LetterQuestion) async throws -> LetterPage
    /// Returns a letter with its complete body, regardless of the body's size.
    func wholeLetter(_ id: String) async throws -> LetterDetail
    func edit(_ request: LetterQuestion, _ id: String) async throws -> LetterAction
    func bulkEdit(_ request: LetterQuestion, _ id: String) async throws -> BulkEditResult
}

extension LetterAPI: BulkLetterAPI {
    func list(_ request: LetterQuestion) async throws -> LetterPage { try await list(request, maxBytes: .max) }
    func wholeLetter(_ id: String) async throws -> LetterDetail {
        try await show(LetterQuestion(id: id), maxSize: .max)
    }
}

extension BulkLetterAPI {
    /// Runs or previews a bulk edit for all open letters of a selection.
    func bulkEditAll(_ request: LetterQuestion, _ id: String) async throws -> BulkEditResult {
        var request = request
        var changes = BulkEditResult(action: id)
        repeat {
            changes.add(try await bulkEdit(request, id))
            request.after = changes.next
        } while changes.next != nil
        return changes
    }
}

/// Imports the letters of an export, in chunks.
///
/// A letter that the store does not have is published as a new dead letter. If the store has the letter with a
/// different body, the imported body is saved as an edit, provided that the letter is open.
struct LetterImport: Sendable {
    private let api: any BulkLetterAPI
    /// The template for edit requests: the author, the reason, and whether invalid bodies are accepted.
    private let request: LetterQuestion
    private let publish: @Sendable ([ClientMessage]) async throws -> Void

    /// The number of letters that the store did not have.
    private(set) var newCount = 0
    /// The number of letters that the store already had with the same body.
    private(set) var unchangedCount = 0
    /// The results for stored letters whose imported body differs: each was edited or skipped. Undoing `changes.action`
    /// reverts all edits of this import.
    private(set) var changes: BulkEditResult

    /// The number of letters, and the total size of their bodies, at which the buffer is imported.
    private static let chunkLimit = (letters: 200, bytes: 4 << 20)
    private var buffer: [ImportedLetter] = []
    private var bufferedBytes = 0

    init(
        _ api: any BulkLetterAPI, _ request: LetterQuestion, action: String,
        publish: @escaping @Sendable ([ClientMessage]) async throws -> Void
    ) {
        self.api = api
        self.request = request
        self.publish = publish
        changes = BulkEditResult(action: action)
    }

    /// The number of letters that have been processed.
    var total: Int { newCount + unchangedCount + changes.letters + changes.skipped.reduce(0) { $0 + $1.letters } }

    /// The counts as text, such as "3 new, 0 edited". The number of edits is shown even if it is zero.
    var summary: String {
        let counts = [(newCount, "new"), (changes.letters, "edited"), (unchangedCount, "known and unchanged")]
        let shown = counts.filter { count, label in count > 0 || label == "edited" }
        return shown.map { count, label in "\(NumberFormat.count(count)) \(label)" }.joined(separator: ", ")
    }

    /// Buffers a letter, and imports the buffer when it is full. Call ``finish()`` after the last letter.
    mutating func add(_ letter: ImportedLetter) async throws {
        buffer.append(letter)
        bufferedBytes += letter.message.body.count
        if buffer.count == Self.chunkLimit.letters || bufferedBytes > Self.chunkLimit.bytes { try await finish() }
    }

    /// Imports the buffered letters.
    mutating func finish() async throws {
        let letters = buffer
        buffer = []
        bufferedBytes = 0
        let known = try await storedLetters(withIDs: letters.compactMap(\.id))
        let unknown = letters.filter { letter in letter.id.flatMap { known[$0] } == nil }
        if !unknown.isEmpty { try await publish(unknown.map(\.message)) }
        newCount += unknown.count
        for letter in letters {
            guard let line = letter.id.flatMap({ known[$0] }) else { continue }
            if try await hasSameBody(letter, as: line) {
                unchangedCount += 1
            } else if line.status == .open {
                try await edit(line.id, letter.message.body)
            } else {
                changes.recordSkipped("\(line.status.rawValue), so its body can't be changed", example: line.id)
            }
        }
    }

    /// Looks up letters in the store. The result is keyed by id, and has no entries for unknown ids.
    private func storedLetters(withIDs ids: [String]) async throws -> [String: LetterLine] {
        var request = LetterQuestion()
        request.selection.ids = ids.filter { LetterID($0) != nil }
        request.bodies = true
        request.limit = 1_000
        var lines: [String: LetterLine] = [:]
        repeat {
            let page = try await api.list(request)
            for line in page.letters { lines[line.id] = line }
            request.after = page.next
        } while request.after != nil
        return lines
    }

    private func hasSameBody(_ letter: ImportedLetter, as line: LetterLine) async throws -> Bool {
        if line.size != letter.size { return false }
        if let bytes = line.bytes { return bytes == letter.message.body }
        // The list omits large bodies, so fetch this body separately.
        return try await api.wholeLetter(line.id).letter.bytes == letter.message.body
    }

    private mutating func edit(_ id: String, _ body: [UInt8]) async throws {
        var request = request
        request.id = id
        request.newBody = body
        do {
            _ = try await api.edit(request, "\(changes.action)/\(id)")
            changes.letters += 1
        } catch let refusal as CommandReply {
            let isInvalid = refusal.code == .invalidRequest
            let reason = (isInvalid ? "still not valid: " : "") + (refusal.detail ?? "the edit was refused")
            changes.recordSkipped(ErrorSignature.of(reason), example: id, isInvalid: isInvalid)
        }
    }
}

/// A letter that was read from a line of an export.
struct ImportedLetter: Sendable {
    /// The id of the exported letter, or `nil` if the line has no header with the id.
    let id: String?
    /// The original size of the body. The body in `message` is shorter if the store truncated it.
    let size: Int
    /// The message to publish to the dead-letter exchange.
    let message: ClientMessage

    /// Parses a line of an export. Returns `nil` if the line is not a letter.
    init?(_ line: [UInt8]) {
        // A line may be far larger than a message.
        guard let object = try? JSON.object(line, limit: .max), let queue = object["queue"]?.string,
            let body = [UInt8](text: object["body"]?.string, base64: object["body_base64"]?.string),
            let headers = object["headers"], headers.isContainer
        else { return nil }
        var message = AMQPMessage(body: body)
        message.headers = HeaderJSON.table(headers)
        // The `caramelo-` headers hold the same information, and the ingester may distrust them if the message also has
        // `x-death`.
        message.headers["x-death"] = nil
        // The headers in a file may be too large for any broker.
        _ = message.shedHeaders { $0.hasPrefix("caramelo-") }
        _ = message.shedHeaders { _ in false }
        let properties = object["properties"]?.object
        message.setProperties { properties?[$0]?.string }
        id = message.headers[FailureHeader.letter]?.text
        size = Letter.length(of: message)
        self.message = ClientMessage(message, to: Exchange.deadLetters, routingKey: queue)
    }
}
