import Glibc

/// Converts into UTF-8 with glibc's iconv.
final class TextConverter {
    private let handle: iconv_t

    init?(from encoding: String) {
        guard let handle = iconv_open("UTF-8", encoding), Int(bitPattern: handle) != -1 else { return nil }
        self.handle = handle
    }

    deinit { iconv_close(handle) }

    /// - Returns: the text, and how many bytes at the end belong to an incomplete character. What can't be converted
    ///   becomes a byte that is not UTF-8, so that its row is refused.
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
            // Go on after the byte that can't be converted.
            result.append(0xFF)
            left -= 1
        }
        return (result, left)
    }
}
