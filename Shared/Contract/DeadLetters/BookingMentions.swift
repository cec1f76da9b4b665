/// Tells whether a dead letter is about one of some bookings.
package struct BookingMentions: Sendable {
    private let requestIDs: Set<ArraySlice<UInt8>>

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

    /// Whether a body has a booking's id as a `request_id`. The body may be broken, so it is not parsed.
    package func occur(inBody body: [UInt8]) -> Bool {
        if requestIDs.isEmpty { return false }
        return body.split { !Contract.isOfID($0) }.contains { word in
            guard requestIDs.contains(word) else { return false }
            let key = String(decoding: body[..<word.startIndex].suffix(32), as: UTF8.self)
            return Text.folded(key).hasSuffix("requestid")
        }
    }
}

extension LetterLine {
    /// Whether its message id or its body names the booking.
    package func mentions(booking requestID: String) -> Bool {
        let mentions = BookingMentions(of: [requestID])
        return mentions.occur(inMessageID: messageID) || mentions.occur(inBody: bytes ?? [])
    }
}
