import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// The operations that bulk work needs, in this process (``LetterAPI``) or over AMQP (``RemoteLetterAPI``).
protocol BulkLetterAPI: Sendable {
    func list(_ request: LetterQuestion) async throws -> LetterPage
    /// A letter with its body, however large that is.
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

/// Imports exported letters. Unknown ones become new letters, and changed bodies of known ones become edits.
struct LetterImport: Sendable {
    private let api: any BulkLetterAPI
    /// Who imports and why, and whether invalid bodies are accepted.
    private let request: LetterQuestion
    private let publish: @Sendable ([ClientMessage]) async throws -> Void

    /// How many letters were not known.
    private(set) var newCount = 0
    /// How many letters are known and unchanged.
    private(set) var unchangedCount = 0
    /// The known letters with another body in the file, edited or skipped. Undoing its action reverts all edits.
    private(set) var changes: BulkEditResult

    /// The most letters and body bytes in one chunk.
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

    /// How many letters have been processed.
    var total: Int { newCount + unchangedCount + changes.letters + changes.skipped.reduce(0) { $0 + $1.letters } }

    /// The counts, for display.
    var summary: String {
        let counts = [(newCount, "new"), (changes.letters, "edited"), (unchangedCount, "known and unchanged")]
        let shown = counts.filter { count, label in count > 0 || label == "edited" }
        return shown.map { count, label in "\(NumberFormat.count(count)) \(label)" }.joined(separator: ", ")
    }

    /// Buffers a letter, and imports the chunk when it is full. ``finish()`` imports the rest.
    mutating func add(_ letter: ImportedLetter) async throws {
        buffer.append(letter)
        bufferedBytes += letter.message.body.count
        if buffer.count == Self.chunkLimit.letters || bufferedBytes > Self.chunkLimit.bytes { try await finish() }
    }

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

    /// Those of the letters that are known, by their ids.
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
        // It was too large for the list.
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
            changes.recordSkipped(ErrorSignature.of(reason), example: id)
        }
    }
}

/// A letter that was read from a line of an export.
struct ImportedLetter: Sendable {
    /// The id that it had, if it is in the line.
    let id: String?
    /// The full length of its body, which may be truncated.
    let size: Int
    /// The message for the exchange of dead letters.
    let message: ClientMessage

    /// `nil` if the line is no letter.
    init?(_ line: [UInt8]) {
        // A line may be far larger than a message.
        guard let object = try? JSON.object(line, limit: .max), let queue = object["queue"]?.string,
            let body = [UInt8](text: object["body"]?.string, base64: object["body_base64"]?.string),
            let headers = object["headers"], headers.isContainer
        else { return nil }
        var message = AMQPMessage(body: body)
        message.headers = HeaderJSON.table(headers)
        // Our own headers say the same, and are not trusted beside it.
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
