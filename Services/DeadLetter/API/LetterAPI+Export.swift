import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// The maximum number of bytes of JSON lines in one reply. Escaping the lines as a JSON string may double their
    /// size.
    private static let chunkSize = 24 << 10

    /// Returns the next chunk of an export. A chunk may end in the middle of a letter's line.
    func export(_ request: LetterQuestion) async throws -> LetterExport {
        let start = request.after ?? 0
        let scan = try log.withState { $0.scan(request.selection, from: start, limit: 40) }
        var ids = try await completeScan(scan)
        // Finish a partly exported letter, even if the letter no longer matches the selection.
        if request.skip != nil, let partial = try log.withState({ $0.letter(at: start) }), !ids.contains(partial) {
            ids.insert(partial, at: 0)
        }
        let entries = try log.withState { state in
            state.indices(of: ids).map { (state.letters[$0], state.line($0)) }
        }
        var text: [UInt8] = []
        for (entry, line) in entries {
            let messages = try await fetcher.messages(at: [entry.message, entry.bodyRecord])
            guard let message = entry.message(from: messages) else { continue }
            let encoded = JSON.encode(ExportedLetter(line, message)) + [UInt8(ascii: "\n")]
            // `skip` is the number of bytes that remain of the line. It counts from the end, because the fields that
            // can change between requests are at the beginning.
            text += entry.position == request.after ? encoded.suffix(request.skip ?? encoded.count) : encoded[...]
            guard text.count > Self.chunkSize else { continue }
            var rest = text.count - Self.chunkSize
            // Do not split a UTF-8 sequence.
            while text[text.count - rest] & 0xc0 == 0x80 { rest += 1 }
            let chunk = String(decoding: text.dropLast(rest), as: UTF8.self)
            return LetterExport(lines: chunk, next: entry.position, skip: rest)
        }
        return LetterExport(lines: String(decoding: text, as: UTF8.self), next: scan.next, skip: nil)
    }
}

/// A letter with its body, properties and headers, in the JSON format of export and import.
private struct ExportedLetter: Encodable {
    private let line: LetterLine
    private let message: AMQPMessage

    init(_ line: LetterLine, _ message: AMQPMessage) {
        var line = line
        line.bytes = message.body
        line.size = message.body.count
        self.line = line
        self.message = message
    }

    private enum CodingKeys: String, CodingKey { case properties, headers }

    func encode(to encoder: any Encoder) throws {
        try line.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(message.properties, forKey: .properties)
        try container.encode(message.headers.mapValues(HeaderJSON.init), forKey: .headers)
    }
}
