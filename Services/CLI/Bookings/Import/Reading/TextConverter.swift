import Glibc

/// Converts text from an encoding to UTF-8, using glibc's iconv.
final class TextConverter {
    private let handle: iconv_t

    init?(from encoding: String) {
        guard let handle = iconv_open("UTF-8", encoding), Int(bitPattern: handle) != -1 else { return nil }
        self.handle = handle
    }

    deinit { iconv_close(handle) }

    /// Converts the bytes up to the first invalid or incomplete character.
    /// - Returns: the converted text, the number of bytes that are left, and whether those begin with an invalid
    ///   character.
    func convert(_ bytes: [UInt8]) -> (utf8: [UInt8], left: Int, isInvalid: Bool) {
        if bytes.isEmpty { return ([], 0, false) }
        var input = bytes
        var left = input.count
        var isInvalid = false
        // One byte becomes at most three, as the euro sign (0x80) does.
        let utf8 = [UInt8](unsafeUninitializedCapacity: left * 3 + 16) { output, initialized in
            input.withUnsafeMutableBytes { source in
                var from = source.baseAddress?.assumingMemoryBound(to: CChar.self)
                var to = UnsafeMutableRawPointer(output.baseAddress)?.assumingMemoryBound(to: CChar.self)
                var room = output.count
                isInvalid = iconv(handle, &from, &left, &to, &room) == -1 && errno != EINVAL
                initialized = output.count - room
            }
        }
        return (utf8, left, isInvalid)
    }
}
