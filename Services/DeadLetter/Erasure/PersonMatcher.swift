import CarameloAMQP
import CarameloContract

/// Searches messages for a person's e-mail address or bookings, in any encoding and packaging. The address is compared
/// case-insensitively and must be complete: `juliana@example.com` does not match `ana@example.com`.
struct PersonMatcher: Sendable {
    private let address: [UInt8]
    private let bookings: BookingMentions
    /// The length of the shortest text that can match.
    private let minLength: Int

    /// The maximum number of nested layers of packaging and escapes to decode.
    private static let maxDepth = 10
    /// The maximum number of bytes to search in all layers of one value, which limits the cost of a compression bomb.
    private static let maxBytes = 32 << 20

    init(_ email: String, bookings requestIDs: [String] = []) {
        address = Array(email.lowercased().utf8)
        bookings = BookingMentions(of: requestIDs)
        minLength = requestIDs.map { "requestid=\($0)".utf8.count }.reduce(address.count, min)
    }

    /// Whether the body, a property or a header matches.
    func occurs(in message: AMQPMessage) -> Bool {
        occurs(in: message.body) || message.properties.values.contains { occurs(in: Array($0.utf8)) }
            || occurs(inHeader: .table(message.headers)) || bookings.occur(inMessageID: message.messageID)
    }

    func occurs(in bytes: [UInt8]) -> Bool {
        var budget = Self.maxBytes
        return occurs(in: bytes, depth: 0, &budget)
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

    private func occurs(in bytes: [UInt8], depth: Int, _ budget: inout Int) -> Bool {
        guard bytes.count >= minLength, budget > 0 else { return false }
        budget -= bytes.count
        if !address.isEmpty, bytes.contains(UInt8(ascii: "@")), hasLiteralAddress(in: bytes) { return true }
        if bookings.occur(inBody: bytes) { return true }
        guard depth < Self.maxDepth else { return false }
        for decoding in Decoding.allCases {
            for contents in decoding.contents(of: bytes, atLeast: minLength) {
                if occurs(in: contents, depth: depth + 1, &budget) { return true }
            }
        }
        return false
    }

    /// Whether the complete address occurs in the bytes when they are read as UTF-8, without further decoding.
    private func hasLiteralAddress(in bytes: [UInt8]) -> Bool {
        let text = Array(String(decoding: bytes, as: UTF8.self).lowercased().utf8)
        var start = 0
        while start + address.count <= text.count {
            let end = start + address.count
            if text[start] == address[0], text[start..<end].elementsEqual(address) {
                // Two scalars have at most 8 bytes.
                let before = String(decoding: text[..<start].suffix(8), as: UTF8.self).unicodeScalars
                let after = String(decoding: text[end...].prefix(8), as: UTF8.self).unicodeScalars
                if Self.isWhole(between: Array(before.reversed()), and: Array(after)) { return true }
            }
            start += 1
        }
        return false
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
