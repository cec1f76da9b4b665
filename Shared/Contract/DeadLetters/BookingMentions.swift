/// Tells whether a dead letter is about one of some bookings.
package struct BookingMentions: Sendable {
    private let requestIDs: Set<ArraySlice<UInt8>>

    /// The bytes that the longest list of ids can take, with indentation.
    private static let maxListSize = 5_000

    package init(of requestIDs: [String]) { self.requestIDs = Set(requestIDs.map { ArraySlice($0.utf8) }) }

    /// Whether a message id is that of a booking, or of one of its events.
    package func occur(inMessageID messageID: String?) -> Bool {
        guard let messageID else { return false }
        let bytes = ArraySlice(messageID.utf8)
        if requestIDs.contains(bytes) { return true }
        return bytes.indices.contains { dot in
            guard bytes[dot] == UInt8(ascii: "."), requestIDs.contains(bytes[..<dot]) else { return false }
            let requestID = String(decoding: bytes[..<dot], as: UTF8.self)
            let plain = EventID.split(messageID).plain
            return bytes[dot...].starts(with: ".changed.".utf8)
                || EventID.Kind.allCases.contains { plain == EventID.of(requestID, $0) }
        }
    }

    /// Whether a body has a booking's id in `request_id`, `replaces` or `request_ids`. The body may be broken, so it is
    /// not parsed.
    package func occur(inBody body: [UInt8]) -> Bool {
        if requestIDs.isEmpty { return false }
        return body.split { !Contract.isOfID($0) }.contains { word in
            guard requestIDs.contains(word) else { return false }
            let before = body[..<word.startIndex].suffix(Self.maxListSize)
            if Self.ends(before, with: "requestid") || Self.ends(before, with: "replaces") { return true }
            guard let bracket = before.lastIndex(where: "[]".utf8.contains) else { return false }
            return before[bracket] == UInt8(ascii: "[") && Self.ends(before[..<bracket], with: "requestids")
        }
    }

    /// Whether a text ends with a key, in any spelling and with any punctuation.
    private static func ends(_ text: ArraySlice<UInt8>, with key: String) -> Bool {
        Text.folded(String(decoding: text.suffix(32), as: UTF8.self)).hasSuffix(key)
    }
}

extension LetterLine {
    /// Whether its message id or its body names the booking.
    package func mentions(booking requestID: String) -> Bool {
        let mentions = BookingMentions(of: [requestID])
        return mentions.occur(inMessageID: messageID) || mentions.occur(inBody: bytes ?? [])
    }
}
