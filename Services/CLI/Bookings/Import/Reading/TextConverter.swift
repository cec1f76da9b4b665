import Glibc

/// Converts text from another encoding to UTF-8, using glibc's iconv.
final class TextConverter {
    private let handle: iconv_t

    init?(from encoding: String) {
        guard let handle = iconv_open("UTF-8", encoding), Int(bitPattern: handle) != -1 else { return nil }
        self.handle = handle
    }

    deinit { iconv_close(handle) }

    /// - Returns: the converted text, and the number of trailing input bytes that belong to an incomplete character. An
    ///   invalid input byte becomes 0xFF, which is not valid UTF-8, so that its row is refused later.
    func convert(_ bytes: ArraySlice<UInt8>, isLast: Bool) -> (utf8: [UInt8], left: Int) {
        var result = [UInt8]()
        var input = Array(bytes)
        var left = input.count
        while left > 0 {
            var status = 0
            let start = input.count - left
            // One byte becomes at most three, as the euro sign (0x80) does.
            let part = [UInt8](unsafeUninitializedCapacity: left * 3 + 16) { output, initialized in
                input.withUnsafeMutableBytes { source in
                    var from = source.baseAddress?.advanced(by: start).assumingMemoryBound(to: CChar.self)
                    var to = UnsafeMutableRawPointer(output.baseAddress)?.assumingMemoryBound(to: CChar.self)
                    var room = output.count
                    status = iconv(handle, &from, &left, &to, &room) == -1 ? Int(errno) : 0
                    initialized = output.count - room
                }
            }
            result += part
            let endsInsideCharacter = status == Int(EINVAL) && !isLast
            if status == 0 || endsInsideCharacter { break }
            // Skip the byte that can't be converted.
            result.append(0xFF)
            left -= 1
        }
        return (result, left)
    }
}
