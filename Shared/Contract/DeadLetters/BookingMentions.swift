/// Detects whether a dead letter refers to any booking in a set of request ids.
package struct BookingMentions: Sendable {
    private let requestIDs: Set<ArraySlice<UInt8>>

    /// The maximum size in bytes of an indented `request_ids` list, and therefore the distance to search back for its
    /// key.
    private static let maxListSize = 5_000

    package init(of requestIDs: [String]) { self.requestIDs = Set(requestIDs.map { ArraySlice($0.utf8) }) }

    /// Whether a message id is one of the request ids, or the id of an event about one of the bookings.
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

    /// Whether a body has one of the ids in `request_id`, `replaces` or `request_ids`. The bytes are searched without
    /// parsing, because the body may be malformed.
    package func occur(inBody body: [UInt8]) -> Bool {
        if requestIDs.isEmpty { return false }
        return body.split { !Contract.isOfID($0) }.contains { requestIDs.contains($0) && Self.isID($0, in: body) }
    }

    /// Whether a body has any other id in these fields.
    package func othersOccur(inBody body: [UInt8]) -> Bool {
        body.split { !Contract.isOfID($0) }.contains { word in
            !requestIDs.contains(word) && !word.elementsEqual("null".utf8) && Self.isID(word, in: body)
        }
    }

    private static func isID(_ word: ArraySlice<UInt8>, in body: [UInt8]) -> Bool {
        let before = body[..<word.startIndex].suffix(maxListSize)
        if ends(before, with: "requestid") || ends(before, with: "replaces") { return true }
        guard let bracket = before.lastIndex(where: "[]".utf8.contains) else { return false }
        return before[bracket] == UInt8(ascii: "[") && ends(before[..<bracket], with: "requestids")
    }

    /// Whether a text ends with a key, in any spelling and with any punctuation.
    private static func ends(_ text: ArraySlice<UInt8>, with key: String) -> Bool {
        Text.folded(String(decoding: text.suffix(32), as: UTF8.self)).hasSuffix(key)
    }
}

extension LetterLine {
    /// Whether the dead letter's message id or body refers to the booking.
    package func mentions(booking requestID: String) -> Bool {
        let mentions = BookingMentions(of: [requestID])
        return mentions.occur(inMessageID: messageID) || mentions.occur(inBody: bytes ?? [])
    }
}
