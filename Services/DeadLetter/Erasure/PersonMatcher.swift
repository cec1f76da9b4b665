import CarameloAMQP
import CarameloContract

/// Searches messages for a person's e-mail address or bookings, in any encoding and packaging. The address is compared
/// case-insensitively and must be complete: `juliana@example.com` does not match `ana@example.com`.
struct PersonMatcher: Sendable {
    private let address: [UInt8]
    private let bookings: BookingMentions
    private let hashes: Set<AddressHash>
    private let shapes: Set<AddressHash.Shape>
    /// The length of the shortest text that can match.
    private let minLength: Int

    /// The maximum number of nested layers of packaging and escapes to decode.
    private static let maxDepth = 10
    /// The maximum number of bytes to search in all layers of one value, which limits the cost of a compression bomb.
    private static let maxBytes = 32 << 20

    /// - Parameter hashes: further addresses to search for.
    init(_ email: String, bookings requestIDs: [String] = [], hashes: [AddressHash] = []) {
        address = Array(email.lowercased().utf8)
        bookings = BookingMentions(of: requestIDs)
        self.hashes = Set(hashes)
        shapes = Set(hashes.compactMap(\.shape))
        let lengths = requestIDs.map { "requestid=\($0)".utf8.count } + shapes.map { $0.before + 1 + $0.after }
        minLength = lengths.reduce(email.isEmpty ? .max : address.count, min)
    }

    /// Whether the body, a property or a header matches.
    func occurs(in message: AMQPMessage) -> Bool {
        occurs(in: message.body) || message.properties.values.contains { occurs(in: Array($0.utf8)) }
            || occurs(inHeader: .table(message.headers)) || bookings.occur(inMessageID: message.messageID)
    }

    func occurs(in bytes: [UInt8]) -> Bool {
        anyLayer(of: bytes) { layer in
            !(address.isEmpty && hashes.isEmpty) && layer.contains(UInt8(ascii: "@")) && hasLiteralAddress(in: layer)
                || bookings.occur(inBody: layer)
        }
    }

    /// Whether a body has a request id that is not among the person's bookings.
    func hasOtherBooking(in body: [UInt8]) -> Bool {
        anyLayer(of: body) { !hasEscapes($0) && bookings.othersOccur(inBody: $0) }
    }

    /// Whether a body has another e-mail address. Layers that need further decoding are skipped, because they may show
    /// a fragment of the person's own address.
    func hasOtherAddress(in body: [UInt8]) -> Bool {
        anyLayer(of: body) { layer in
            guard let decoded = String(validating: layer, as: UTF8.self), !hasEscapes(layer) else { return false }
            let text = Array(decoded.lowercased().utf8)
            let localPartSize = address.firstIndex(of: UInt8(ascii: "@")) ?? 0
            return text.indices.contains { index in
                Self.isAddress(around: index, in: text) && !hasAddress(at: index - localPartSize, in: text)
            }
        }
    }

    private func hasEscapes(_ layer: [UInt8]) -> Bool { !Decoding.jsonEscapes.contents(of: layer, atLeast: 0).isEmpty }

    /// Whether the byte at an index is the `@` of something like an address. Its domain has a dot or ends a quoted
    /// string, which also covers mistyped addresses, and is improbable in binary data.
    private static func isAddress(around index: Int, in text: [UInt8]) -> Bool {
        func isPart(_ byte: UInt8) -> Bool { byte > UInt8(ascii: " ") && !#""@<>\"#.utf8.contains(byte) }
        guard text[index] == UInt8(ascii: "@"), index > 0, isPart(text[index - 1]) else { return false }
        let domain = text[(index + 1)...].prefix(254).prefix(while: isPart)
        let start = text[..<index].suffix(254).last { !isPart($0) }
        let isQuoted = start == UInt8(ascii: "\"") && text[domain.endIndex...].first == start
        return !domain.isEmpty && isQuoted
            || String(decoding: domain, as: UTF8.self).prefixMatch(of: /[\w\-]+\.\w\w/) != nil
    }

    private func occurs(inHeader value: AMQPValue) -> Bool {
        switch value {
        case .text(let text): occurs(in: Array(text.utf8))
        case .bytes(let bytes): occurs(in: bytes)
        case .table(let table): table.contains { occurs(in: Array($0.key.utf8)) || occurs(inHeader: $0.value) }
        case .array(let values): values.contains { occurs(inHeader: $0) }
        case .bool, .int, .double, .timestamp, .decimal, .void: false
        }
    }

    /// Whether the bytes, or any result of decoding them, meet a condition.
    private func anyLayer(of bytes: [UInt8], satisfies condition: ([UInt8]) -> Bool) -> Bool {
        var budget = Self.maxBytes
        func search(_ layer: [UInt8], depth: Int) -> Bool {
            guard layer.count >= minLength, budget > 0 else { return false }
            budget -= layer.count
            if condition(layer) { return true }
            return depth < Self.maxDepth
                && Decoding.allCases.contains { decoding in
                    decoding.contents(of: layer, atLeast: minLength).contains { search($0, depth: depth + 1) }
                }
        }
        return search(bytes, depth: 0)
    }

    /// Whether the complete address occurs in the bytes when they are read as UTF-8, without further decoding.
    private func hasLiteralAddress(in bytes: [UInt8]) -> Bool {
        let text = Array(String(decoding: bytes, as: UTF8.self).lowercased().utf8)
        return text.indices.contains { index in
            text[index] == address.first && hasAddress(at: index, in: text)
                || text[index] == UInt8(ascii: "@") && hasHashedAddress(around: index, in: text)
        }
    }

    /// Whether the `@` at an index of a text in lower case belongs to one of the hashed addresses.
    private func hasHashedAddress(around index: Int, in text: [UInt8]) -> Bool {
        shapes.contains { shape in
            guard index >= shape.before, index + shape.after < text.count else { return false }
            let range = index - shape.before..<index + shape.after + 1
            return hashes.contains(AddressHash(lowercase: text[range])) && Self.isWhole(range, in: text)
        }
    }

    /// Whether the complete address begins at an index of a text in lower case.
    private func hasAddress(at start: Int, in text: [UInt8]) -> Bool {
        guard start >= 0, !address.isEmpty, text[start...].starts(with: address) else { return false }
        return Self.isWhole(start..<start + address.count, in: text)
    }

    private static func isWhole(_ range: Range<Int>, in text: [UInt8]) -> Bool {
        // Two scalars have at most 8 bytes.
        let before = String(decoding: text[..<range.lowerBound].suffix(8), as: UTF8.self).unicodeScalars
        let after = String(decoding: text[range.upperBound...].prefix(8), as: UTF8.self).unicodeScalars
        return isWhole(between: Array(before.reversed()), and: Array(after))
    }

    /// Whether a match is a complete address instead of a part of a longer address. `before` and `after` are the
    /// scalars on each side of the match, nearest first.
    private static func isWhole(between before: [Unicode.Scalar], and after: [Unicode.Scalar]) -> Bool {
        if continues(before, joinedBy: after.first == "'" ? "." : ".'") { return false }
        if let previous = before.first, "_+-".unicodeScalars.contains(previous) { return false }
        // A JSON escape may continue the address. The next layer, which decodes the escape, decides.
        if after.starts(with: "\\u".unicodeScalars) { return false }
        return !continues(after, joinedBy: ".-_")
    }

    /// Whether `side` begins with a letter or digit, either directly or after one of the separators.
    private static func continues(_ side: [Unicode.Scalar], joinedBy separators: String) -> Bool {
        guard let first = side.first else { return false }
        let next = separators.unicodeScalars.contains(first) ? side.dropFirst().first : first
        guard let next else { return false }
        // An invalid UTF-8 byte may be a letter in ISO 8859-1. The layer that decodes that encoding decides.
        return next.properties.isAlphabetic || next.properties.numericType != nil || next == "\u{FFFD}"
            || next.properties.generalCategory == .nonspacingMark
    }
}
