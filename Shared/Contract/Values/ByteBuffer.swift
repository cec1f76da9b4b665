/// An append-only byte buffer. Encoding appends a few bytes at a time, and `[UInt8]` would check for shared storage on
/// each append.
struct ByteBuffer: ~Copyable {
    private var storage: UnsafeMutableBufferPointer<UInt8>
    private(set) var count = 0

    init(capacity: Int) { storage = .allocate(capacity: capacity) }

    deinit { storage.deallocate() }

    var last: UInt8? { count > 0 ? storage[count - 1] : nil }
    var array: [UInt8] { Array(written) }
    /// The bytes as UTF-8.
    var text: String { String(decoding: written, as: UTF8.self) }

    private var written: UnsafeBufferPointer<UInt8> { UnsafeBufferPointer(start: storage.baseAddress, count: count) }

    @inline(__always)
    mutating func append(_ byte: UInt8) { extend(by: 1)[0] = byte }

    mutating func append(_ bytes: UnsafeBufferPointer<UInt8>) {
        _ = extend(by: bytes.count).initialize(fromContentsOf: bytes)
    }

    mutating func append(_ text: String) {
        var text = text
        text.withUTF8 { append($0) }
    }

    /// Appends a number in decimal notation.
    mutating func append(decimal number: UInt) {
        var digits = 1
        var rest = number
        while rest >= 10 {
            rest /= 10
            digits += 1
        }
        append(decimal: number, digits: digits)
    }

    /// Appends exactly `digits` decimal digits: a shorter number gets leading zeros, and a longer number loses its
    /// first digits.
    @inline(__always)
    mutating func append(decimal number: UInt, digits: Int) {
        let room = extend(by: digits)
        var rest = number
        for index in (0..<digits).reversed() {
            room[index] = UInt8(ascii: "0") + UInt8(rest % 10)
            rest /= 10
        }
    }

    /// Extends the buffer by `added` bytes, and returns them for the caller to fill.
    @inline(__always)
    private mutating func extend(by added: Int) -> UnsafeMutableBufferPointer<UInt8> {
        if count + added > storage.count { grow(by: added) }
        defer { count += added }
        return UnsafeMutableBufferPointer(start: storage.baseAddress?.advanced(by: count), count: added)
    }

    private mutating func grow(by needed: Int) {
        let larger = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 2 * (count + needed))
        _ = larger.initialize(fromContentsOf: written)
        storage.deallocate()
        storage = larger
    }
}
