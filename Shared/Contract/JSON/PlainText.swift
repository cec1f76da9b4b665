extension JSON {
    /// Whether a byte stands for itself in a JSON string. Quotes, backslashes and control characters do not.
    static func isPlain(_ byte: UInt8) -> Bool {
        byte >= 0x20 && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
    }

    /// The position of the first byte from `start` on that is not plain; the end if all are plain.
    ///
    /// Most bytes of a message are in strings, so reading and writing test eight bytes at a time.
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

/// Each method returns a word in which the highest bit of the first matching byte is set, and no lower bit.
extension UInt64 {
    private init(repeating byte: UInt8) { self = 0x0101_0101_0101_0101 &* UInt64(byte) }

    /// The subtraction sets the highest bit of a smaller byte. Bytes that had this bit before are masked out.
    fileprivate func bytes(below limit: UInt8) -> UInt64 {
        (self &- UInt64(repeating: limit)) & ~self & UInt64(repeating: 0x80)
    }

    fileprivate func bytes(equalTo byte: UInt8) -> UInt64 { (self ^ UInt64(repeating: byte)).bytes(below: 1) }
}
