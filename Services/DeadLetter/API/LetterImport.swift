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
    func change(_ request: LetterQuestion, _ id: String) async throws -> LetterChanges
}

extension LetterAPI: BulkLetterAPI {
    func list(_ request: LetterQuestion) async throws -> LetterPage { try await list(request, maxBytes: .max) }
    func wholeLetter(_ id: String) async throws -> LetterDetail {
        try await show(LetterQuestion(id: id), largest: .max)
    }
}

extension BulkLetterAPI {
    /// Runs or previews a bulk edit for all open letters of a selection.
    func changeAll(_ request: LetterQuestion, _ id: String) async throws -> LetterChanges {
        var request = request
        var changes = LetterChanges(action: id)
        repeat {
            changes.add(try await change(request, id))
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
    private(set) var new = 0
    /// How many letters are known and unchanged.
    private(set) var same = 0
    /// The known letters with another body in the file, edited or skipped. Undoing its action reverts all edits.
    private(set) var changes: LetterChanges

    /// The most letters and body bytes in one chunk.
    private static let chunk = (letters: 200, bytes: 4 << 20)
    private var waiting: [ImportedLetter] = []
    private var size = 0

    init(
        _ api: any BulkLetterAPI, _ request: LetterQuestion, action: String,
        publish: @escaping @Sendable ([ClientMessage]) async throws -> Void
    ) {
        self.api = api
        self.request = request
        self.publish = publish
        changes = LetterChanges(action: action)
    }

    /// How many letters have been processed.
    var total: Int { new + same + changes.letters + changes.left.reduce(0) { $0 + $1.letters } }

    /// The counts, for display.
    var summary: String {
        let counts = [(new, "new"), (changes.letters, "edited"), (same, "known and unchanged")]
        return counts.filter { $0.0 > 0 || $0.1 == "edited" }.map { "\(NumberFormat.count($0)) \($1)" }
            .joined(separator: ", ")
    }

    /// Buffers a letter, and imports the chunk when it is full. ``finish()`` imports the rest.
    mutating func take(_ letter: ImportedLetter) async throws {
        waiting.append(letter)
        size += letter.message.body.count
        if waiting.count == Self.chunk.letters || size > Self.chunk.bytes { try await finish() }
    }

    mutating func finish() async throws {
        let letters = waiting
        waiting = []
        size = 0
        let known = try await known(letters.compactMap(\.id))
        let unknown = letters.filter { letter in letter.id.flatMap { known[$0] } == nil }
        if !unknown.isEmpty { try await publish(unknown.map(\.message)) }
        new += unknown.count
        for letter in letters {
            guard let line = letter.id.flatMap({ known[$0] }) else { continue }
            if try await isBody(letter, of: line) {
                same += 1
            } else if line.status == .open {
                try await edit(line.id, letter.message.body)
            } else {
                changes.leave("\(line.status.rawValue), so its body can't be changed", example: line.id)
            }
        }
    }

    /// Those of the letters that are known, by their ids.
    private func known(_ ids: [String]) async throws -> [String: LetterLine] {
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

    private func isBody(_ letter: ImportedLetter, of line: LetterLine) async throws -> Bool {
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
            let why = (isInvalid ? "still not valid: " : "") + (refusal.detail ?? "the edit was refused")
            changes.leave(ErrorSignature.of(why), example: id)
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
