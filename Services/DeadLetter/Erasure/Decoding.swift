import CarameloContract
import CarameloEncodings
import CarameloZlib

/// The encodings that can conceal a text from a search of the raw bytes.
///
/// `Unpacking` extracts only complete, valid messages. Dead letters are often truncated or invalid, so these decoders
/// return as much as they can read.
enum Decoding: CaseIterable {
    case jsonEscapes, percentEscapes, compression, packaging, base64, latin1, utf16

    /// The maximum number of bytes to decompress.
    private static let maxInflatedSize = 4 << 20

    /// Returns the possible decoded contents, or an empty array if the bytes do not use this encoding.
    /// - Parameter length: the minimum length of interest. Shorter contents may be skipped.
    func contents(of bytes: [UInt8], atLeast length: Int) -> [[UInt8]] {
        switch self {
        case .jsonEscapes:
            guard bytes.contains(UInt8(ascii: "\\")) else { return [] }
            return [Self.withoutJSONEscapes(bytes)].filter { $0 != bytes }
        case .percentEscapes:
            return bytes.contains(UInt8(ascii: "%")) && bytes.contains(Array("%40".utf8))
                ? [Percent.decode(bytes, isForm: true)] : []
        case .compression:
            if String(validating: bytes, as: UTF8.self) != nil { return [] }
            return Inflation.Format.allCases.map {
                Inflation(of: bytes, format: $0, limit: Self.maxInflatedSize).contents
            }
        case .packaging:
            if let value = AMQPValueSection.contents(of: bytes) { return [value] }
            guard let layer = Packaging.layer(of: bytes), layer.kind != .names else { return [] }
            return layer.contents.map { [$0] } ?? []
        case .base64:
            return bytes.split { !Self.isBase64($0) }.filter { $0.count > length }.compactMap(Self.fromBase64)
        case .latin1:
            guard bytes.contains(UInt8(ascii: "@")), String(validating: bytes, as: UTF8.self) == nil else { return [] }
            return [Array(String(decoding: bytes.map { UInt16($0) }, as: UTF16.self).utf8)]
        case .utf16:
            guard bytes.contains([UInt8(ascii: "@"), 0]) || bytes.contains([0, UInt8(ascii: "@")]) else { return [] }
            // Unlike iconv, the standard library continues after an invalid character.
            let units = bytes.withUnsafeBytes { Array($0.bindMemory(to: UInt16.self)) }
            return [units, units.map(\.byteSwapped)].map { Array(String(decoding: $0, as: UTF16.self).utf8) }
        }
    }

    private static func withoutJSONEscapes(_ bytes: [UInt8]) -> [UInt8] {
        var text: [UInt8] = []
        var rest = bytes[...]
        while !rest.isEmpty {
            var units: [UInt16] = []
            while rest.starts(with: "\\u".utf8), let unit = number(rest.dropFirst(2), digits: 4) {
                units.append(unit)
                rest = rest.dropFirst(6)
            }
            if !units.isEmpty { text += String(decoding: units, as: UTF16.self).utf8 }
            guard let byte = rest.popFirst() else { break }
            if byte == UInt8(ascii: "\\"), let escaped = rest.popFirst() {
                text.append("bfnrt".utf8.contains(escaped) ? UInt8(ascii: " ") : escaped)
            } else {
                text.append(byte)
            }
        }
        return text
    }

    /// Parses the first `digits` bytes as a hexadecimal number.
    private static func number(_ bytes: ArraySlice<UInt8>, digits: Int) -> UInt16? {
        bytes.count < digits ? nil : UInt16(String(decoding: bytes.prefix(digits), as: UTF8.self), radix: 16)
    }

    private static func isBase64(_ byte: UInt8) -> Bool {
        let letter = byte | 0x20
        let isLetter = letter >= UInt8(ascii: "a") && letter <= UInt8(ascii: "z")
        let isDigit = byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
        return isLetter || isDigit || byte == UInt8(ascii: "+") || byte == UInt8(ascii: "/")
    }

    /// - Parameter digits: base64 digits without padding, which may be truncated.
    private static func fromBase64(_ digits: ArraySlice<UInt8>) -> [UInt8]? {
        let whole = digits.dropLast(digits.count % 4 == 1 ? 1 : 0)
        let padding = String(repeating: "=", count: (4 - whole.count % 4) % 4)
        return Base64.decode(String(decoding: whole, as: UTF8.self) + padding)
    }
}
