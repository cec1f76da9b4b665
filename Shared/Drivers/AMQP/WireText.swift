/// Converts between AMQP strings and Swift strings without losing bytes that are not valid UTF-8.
///
/// Each invalid byte is stored as one of the last 256 private-use code points, and is sent again as the original byte.
/// This matters because a reply must carry exactly its query's correlation id, and because a string with replacement
/// characters might be too long to send.
enum WireText {
    /// An escaped byte is represented by this code point plus the byte's value.
    private static let escapeBase: UInt32 = 0x10FF00
    /// The first byte of each of those code points in UTF-8.
    private static let leadByte: UInt8 = 0xF4

    /// Decodes UTF-8, and escapes invalid bytes. The bytes of code points in the escape range are escaped too.
    static func text(_ bytes: UnsafeRawBufferPointer) -> String {
        if unsafe !bytes.contains(leadByte), let text = unsafe String(validating: bytes, as: UTF8.self) { return text }
        var text = String.UnicodeScalarView()
        var rest = unsafe bytes[...]
        var parser = Unicode.UTF8.ForwardParser()
        var iterator = unsafe bytes.makeIterator()
        func escape(_ count: Int) {
            unsafe text.append(contentsOf: rest.prefix(count).compactMap { Unicode.Scalar(escapeBase + UInt32($0)) })
            unsafe rest = rest.dropFirst(count)
        }
        while true {
            switch unsafe parser.parseScalar(from: &iterator) {
            case .valid(let encoded):
                let scalar = Unicode.UTF8.decode(encoded)
                if scalar.value >= escapeBase {
                    escape(encoded.count)
                } else {
                    text.append(scalar)
                    unsafe rest = rest.dropFirst(encoded.count)
                }
            case .error(let length): escape(length)
            case .emptyInput: return String(text)
            }
        }
    }

    /// Escapes U+0000 like an invalid byte.
    fileprivate static func escapingZero(_ text: String) -> String {
        guard text.utf8.contains(0), let escaped = Unicode.Scalar(escapeBase) else { return text }
        return String(String.UnicodeScalarView(text.unicodeScalars.map { $0.value == 0 ? escaped : $0 }))
    }

    /// The original bytes of a string with escapes; `nil` if the string can be sent as plain UTF-8, as nearly all can.
    static func bytes(_ text: String) -> [UInt8]? {
        var text = text
        guard text.withUTF8({ unsafe $0.contains(leadByte) }) else { return nil }
        return text.unicodeScalars.flatMap { scalar in
            scalar.value >= escapeBase ? [UInt8(truncatingIfNeeded: scalar.value)] : Array(String(scalar).utf8)
        }
    }
}

extension String {
    /// The number of bytes that are sent for the string, in which an escaped byte counts once.
    package var wireSize: Int { WireText.bytes(self)?.count ?? utf8.count }

    /// The property with U+0000 escaped, because PostgreSQL cannot store that character. Publishing the result produces
    /// the original bytes.
    package var asStorableProperty: String { WireText.escapingZero(self) }
}
