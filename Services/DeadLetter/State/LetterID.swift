import CarameloContract

/// The id of a letter, or of a group of letters: 64 bits, written as 16 hexadecimal digits.
struct LetterID: Hashable, Codable, Sendable, CustomStringConvertible {
    let bits: UInt64

    init(bits: UInt64) { self.bits = bits }

    /// These ids are stored and appear in links, so the hash must never change.
    init(hashOf parts: [[UInt8]]) { bits = ContentHash(of: parts).bits }

    /// Parses 16 hexadecimal digits. Returns `nil` for any other text.
    init?(_ text: String) {
        guard text.utf8.count == 16, let bits = UInt64(text, radix: 16) else { return nil }
        self.bits = bits
    }

    init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        guard let id = LetterID(text) else {
            throw DecodingError.dataCorrupted(
                .init(codingPath: decoder.codingPath, debugDescription: "not a letter id"))
        }
        self = id
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }

    var description: String {
        let digits = String(bits, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }

    /// Encodes each id as eight bytes, in big-endian order.
    static func pack(_ ids: [LetterID]) -> [UInt8] {
        ids.flatMap { id in (0..<8).map { UInt8(truncatingIfNeeded: id.bits >> (56 - 8 * $0)) } }
    }

    /// Decodes the output of ``pack(_:)``.
    static func unpack(_ bytes: [UInt8]) -> [LetterID] {
        stride(from: 0, to: bytes.count - bytes.count % 8, by: 8).map { start in
            LetterID(bits: bytes[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) })
        }
    }
}
