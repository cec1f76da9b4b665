import CarameloCZlib
import CarameloContract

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
            return bytes.contains(UInt8(ascii: "%")) ? Self.withoutPercentEscapes(bytes) : []
        case .compression:
            if String(validating: bytes, as: UTF8.self) != nil { return [] }
            // Adding 32 to the 15 window bits makes zlib detect a gzip or zlib header. A negative value selects raw
            // deflate.
            return [15 + 32, -15].map { Self.inflated(bytes, windowBits: $0) }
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
            return [Self.fromUTF16(bytes, highByte: 0), Self.fromUTF16(bytes, highByte: 1)]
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

    /// Decodes percent escapes, but only if the text contains an escaped `@`.
    private static func withoutPercentEscapes(_ bytes: [UInt8]) -> [[UInt8]] {
        guard bytes.contains(Array("%40".utf8)) else { return [] }
        var text: [UInt8] = []
        var rest = bytes[...]
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), let value = number(rest, digits: 2) {
                text.append(UInt8(truncatingIfNeeded: value))
                rest = rest.dropFirst(2)
            } else {
                // Form encoding writes a space as +.
                text.append(byte == UInt8(ascii: "+") ? UInt8(ascii: " ") : byte)
            }
        }
        return [text]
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

    /// - Parameter highByte: the index of the high byte in each pair: 0 for big-endian, 1 for little-endian.
    private static func fromUTF16(_ bytes: [UInt8], highByte: Int) -> [UInt8] {
        let units = stride(from: 0, to: bytes.count - 1, by: 2).map { index in
            UInt16(bytes[index + highByte]) << 8 | UInt16(bytes[index + 1 - highByte])
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }

    /// Decompresses until the data ends or is damaged.
    private static func inflated(_ bytes: [UInt8], windowBits: Int32) -> [UInt8] {
        var stream = z_stream()
        guard caramelo_inflate_init(&stream, windowBits) == Z_OK else { return [] }
        defer { inflateEnd(&stream) }
        var input = bytes
        // Deflate compresses by a factor of about 1,000 at most.
        return [UInt8](unsafeUninitializedCapacity: min(maxInflatedSize, 1_100 * bytes.count)) { output, count in
            let capacity = output.count
            input.withUnsafeMutableBufferPointer { input in
                stream.next_in = input.baseAddress
                stream.avail_in = UInt32(input.count)
                stream.next_out = output.baseAddress
                stream.avail_out = UInt32(capacity)
                _ = inflate(&stream, Z_SYNC_FLUSH)
            }
            count = capacity - Int(stream.avail_out)
        }
    }
}
