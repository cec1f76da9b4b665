extension JSON {
    /// Whether a byte needs no escaping in a JSON string. Quotes, backslashes and control characters need it.
    static func isPlain(_ byte: UInt8) -> Bool {
        byte >= 0x20 && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
    }

    /// Returns the index of the first byte at or after `start` that needs escaping, or the end of `bytes`.
    ///
    /// Most bytes of a message are in strings, so this function tests eight bytes at a time.
    @inline(__always)
    static func endOfPlainText(in bytes: UnsafeRawBufferPointer, from start: Int) -> Int {
        var end = start
        while end + 8 <= bytes.count {
            let word = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: end, as: UInt64.self))
            let matches =
                word.bytes(below: 0x20) | word.bytes(equalTo: UInt8(ascii: "\""))
                | word.bytes(equalTo: UInt8(ascii: "\\"))
            if matches != 0 { return end + matches.trailingZeroBitCount / 8 }
            end += 8
        }
        while end < bytes.count, isPlain(bytes[end]) { end += 1 }
        return end
    }
}

/// Tests the eight bytes of a word at once. Each method returns a mask whose lowest set bit is the high bit of the
/// first matching byte, or 0 if no byte matches.
extension UInt64 {
    private init(repeating byte: UInt8) { self = 0x0101_0101_0101_0101 &* UInt64(byte) }

    /// The subtraction sets the high bit of a byte that is below `limit`. `~self` excludes the bytes whose high bit was
    /// already set.
    fileprivate func bytes(below limit: UInt8) -> UInt64 {
        (self &- UInt64(repeating: limit)) & ~self & UInt64(repeating: 0x80)
    }

    fileprivate func bytes(equalTo byte: UInt8) -> UInt64 { (self ^ UInt64(repeating: byte)).bytes(below: 1) }
}
