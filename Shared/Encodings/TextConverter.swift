import Glibc

/// Converts text between two encodings, using glibc's iconv.
package final class TextConverter {
    private let handle: iconv_t

    package init?(from source: String, to target: String = "UTF-8") {
        guard let handle = iconv_open(target, source), Int(bitPattern: handle) != -1 else { return nil }
        self.handle = handle
    }

    deinit { iconv_close(handle) }

    /// Converts a whole text; nil if it has a character that is invalid, or that the target encoding lacks.
    package static func convert(_ bytes: [UInt8], from source: String, to target: String = "UTF-8") -> [UInt8]? {
        TextConverter(from: source, to: target).map { $0.convert(bytes, isLast: true) }
            .flatMap { $0.left == 0 ? $0.text : nil }
    }

    /// Converts the bytes up to the first invalid or incomplete character.
    /// - Parameter isLast: whether the text ends here. Some encodings, such as Windows-1258, hold a letter back until
    ///   then, because an accent may follow it.
    /// - Returns: the converted text, the number of bytes that are left, and whether those begin with an invalid
    ///   character.
    package func convert(_ bytes: [UInt8], isLast: Bool) -> (text: [UInt8], left: Int, isInvalid: Bool) {
        var input = bytes
        var left = input.count
        var isInvalid = false
        // One byte becomes at most three, as the euro sign (0x80) does.
        let text = [UInt8](unsafeUninitializedCapacity: left * 3 + 16) { output, initialized in
            input.withUnsafeMutableBytes { source in
                var from = source.baseAddress?.assumingMemoryBound(to: CChar.self)
                var to = UnsafeMutableRawPointer(output.baseAddress)?.assumingMemoryBound(to: CChar.self)
                var room = output.count
                if left > 0 { isInvalid = iconv(handle, &from, &left, &to, &room) == -1 && errno != EINVAL }
                if isLast { _ = iconv(handle, nil, nil, &to, &room) }
                initialized = output.count - room
            }
        }
        return (text, left, isInvalid)
    }
}
