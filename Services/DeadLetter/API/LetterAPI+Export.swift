import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// The maximum number of bytes of JSON lines in one reply. Escaping the lines as a JSON string may double their
    /// size.
    private static let chunkSize = 24 << 10
    /// The number of letters that are read from the log at once, unless their bodies are large.
    private static let pageSize = 256

    /// Returns the next chunk of an export. A chunk may end in the middle of a letter's line.
    func export(_ request: LetterQuestion) async throws -> LetterExport {
        let start = request.after ?? 0
        let scan = try log.withState { $0.scan(request.selection, from: start, limit: 64) }
        var ids = scan.found
        // Finish a partly exported letter, even if the letter no longer matches the selection.
        if request.skip != nil, let partial = try log.withState({ $0.letter(at: start) }), !ids.contains(partial) {
            ids.insert(partial, at: 0)
        }
        let entries = try log.withState { state in
            state.indices(of: ids).map { (state.letters[$0], state.line($0)) }
        }
        var text: [UInt8] = []
        var messages = await exportBuffer.messages
        let unfinished = await exportBuffer.unfinished
        for (entry, line) in entries {
            if entry.message(from: messages) == nil { messages = try await page(from: entry, request.selection) }
            guard let message = entry.message(from: messages) else { continue }
            // `skip` is the number of bytes that remain of the line. It counts from the end, because the fields that
            // can change between requests are at the beginning.
            let skip = entry.position == request.after ? request.skip : nil
            let mustMatch = skip == nil && scan.bodiesToCheck[entry.id] != nil
            if mustMatch, !scan.matcher.occurs(in: message.body) { continue }
            let begun = skip != nil && unfinished?.body == entry.bodyRecord ? unfinished?.line : nil
            let encoded = begun ?? JSON.encode(ExportedLetter(line, message)) + [UInt8(ascii: "\n")]
            let remaining = encoded.suffix(skip ?? encoded.count)
            // One byte beyond the chunk shows whether the chunk would end within a character.
            let part = remaining.prefix(Self.chunkSize + 1 - text.count)
            text += part
            guard text.count > Self.chunkSize else { continue }
            var end = Self.chunkSize
            while text[end] & 0xc0 == 0x80 { end -= 1 }
            await exportBuffer.keep(messages, unfinished: (entry.bodyRecord, encoded))
            let rest = remaining.count - part.count + text.count - end
            return LetterExport(lines: String(decoding: text[..<end], as: UTF8.self), next: entry.position, skip: rest)
        }
        await exportBuffer.keep(scan.next == nil ? [:] : messages, unfinished: nil)
        return LetterExport(lines: String(decoding: text, as: UTF8.self), next: scan.next, skip: nil)
    }

    /// Reads the messages of a letter, and of the selected letters that follow it.
    private func page(from first: StoreState.Entry, _ selection: LetterSelection) async throws -> [Int: AMQPMessage] {
        let following = try log.withState { state in
            let ids = state.scan(selection, from: first.position, limit: Self.pageSize).found
            return state.indices(of: state.chunk(of: ids)).map { state.letters[$0] }
        }
        return try await fetcher.messages(at: ([first] + following).flatMap { [$0.message, $0.bodyRecord] })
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
