/// Percent-encoding (RFC 3986). FoundationEssentials offers it only for whole URLs.
package enum Percent {
    private static let digits = Array("0123456789ABCDEF".utf8)

    /// Escapes every byte except ASCII letters, digits and the given symbols.
    package static func encode(_ text: some StringProtocol, keeping symbols: String) -> String {
        encode(text) { isAlphanumeric($0) || symbols.utf8.contains($0) }
    }

    /// Escapes every byte that is not kept. The bytes are tested in order.
    package static func encode(_ text: some StringProtocol, isKept: (UInt8) -> Bool) -> String {
        let bytes = text.utf8.flatMap { byte in
            isKept(byte) ? [byte] : [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Replaces the escapes with their bytes. A percent sign that begins no valid escape is kept.
    /// - Parameter isForm: whether `+` stands for a space, as in `application/x-www-form-urlencoded`.
    package static func decode(_ text: some Sequence<UInt8>, isForm: Bool = false) -> [UInt8] {
        var bytes: [UInt8] = []
        var rest = ArraySlice(text)
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), let high = value(rest.first), let low = value(rest.dropFirst().first) {
                bytes.append(high << 4 | low)
                rest.removeFirst(2)
            } else {
                bytes.append(isForm && byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
            }
        }
        return bytes
    }

    package static func isAlphanumeric(_ byte: UInt8) -> Bool {
        let character = Character(UnicodeScalar(byte))
        return character.isASCII && (character.isLetter || character.isNumber)
    }

    private static func value(_ digit: UInt8?) -> UInt8? {
        digit.flatMap { Character(UnicodeScalar($0)).hexDigitValue }.map(UInt8.init)
    }
}
