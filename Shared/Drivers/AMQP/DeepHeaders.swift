import CarameloCRabbitMQ
import Glibc

/// Replaces librabbitmq's `amqp_decode_table` with a version that first flattens deeply nested headers.
///
/// librabbitmq calls this function instead of its own, because the dynamic linker prefers the program's symbols.
/// Without the flattening, librabbitmq 0.14 and later close the connection if headers are nested more than 100 levels
/// deep. The broker would then redeliver that message, and the other unacknowledged messages, for ever. Earlier
/// versions exhaust the thread's stack.
///
/// Do not call this function. It is public only because a release build exports only public symbols.
@_cdecl("amqp_decode_table")
public func decodeTable(
    _ encoded: amqp_bytes_t, _ pool: UnsafeMutablePointer<amqp_pool_t>, _ output: UnsafeMutablePointer<amqp_table_t>,
    _ offset: UnsafeMutablePointer<Int>
) -> Int32 {
    let frame = unsafe UnsafeMutableRawBufferPointer(start: encoded.bytes, count: encoded.len)
    unsafe DeepHeaders.flatten(frame, from: offset.pointee)
    return unsafe DeepHeaders.decode(encoded, pool, output, offset)
}

/// Rewrites header values that are nested too deeply for librabbitmq as opaque byte arrays.
package enum DeepHeaders {
    /// Whether librabbitmq can read a deeply nested header. A library that is linked with `-Bsymbolic-functions`, as
    /// Ubuntu's libraries are, calls its own function instead of ``decodeTable(_:_:_:_:)``.
    package static var areReadable: Bool {
        func sized(_ bytes: [UInt8]) -> [UInt8] { [0, 0, UInt8(bytes.count >> 8), UInt8(bytes.count & 0xFF)] + bytes }
        let value = (0..<2 * maxDepth).reduce([]) { inner, _ in [list] + sized(inner) }
        let headersFlag: [UInt8] = [0x20, 0]
        return AMQPMessage(body: [], encodedProperties: headersFlag + sized([1, UInt8(ascii: "h")] + value)) != nil
    }

    typealias Decode =
        @convention(c) (
            amqp_bytes_t, UnsafeMutablePointer<amqp_pool_t>, UnsafeMutablePointer<amqp_table_t>,
            UnsafeMutablePointer<Int>
        ) -> Int32

    /// librabbitmq's own function: the next symbol of this name (`RTLD_NEXT`).
    static let decode: Decode = {
        guard let found = unsafe dlsym(UnsafeMutableRawPointer(bitPattern: -1), "amqp_decode_table") else {
            // Every version exports it; it is declared in amqp.h.
            fatalError("librabbitmq has no amqp_decode_table")
        }
        return unsafe unsafeBitCast(found, to: Decode.self)
    }()

    /// The maximum nesting depth that is preserved.
    private static let maxDepth = 100
    /// The minimum size of a nested table or list: a type tag and a length.
    private static let minNestedSize = 5

    // AMQP's type tags.
    private static let table = UInt8(ascii: "F")
    private static let list = UInt8(ascii: "A")
    private static let bytes = UInt8(ascii: "x")

    /// In the table that begins at `start`, turns the tables and lists at the maximum depth into byte arrays. Only the
    /// type tag changes, because all three types consist of a tag, a length and the contents. Malformed tables are left
    /// for librabbitmq to reject.
    static func flatten(_ frame: UnsafeMutableRawBufferPointer, from start: Int) {
        guard let end = unsafe end(frame, start), end - start > maxDepth * minNestedSize else { return }
        unsafe flatten(frame, start + 4..<end, isTable: true, depth: 1)
    }

    private static func flatten(_ frame: UnsafeMutableRawBufferPointer, _ range: Range<Int>, isTable: Bool, depth: Int)
    {
        var position = range.lowerBound
        while position < range.upperBound {
            if isTable { position += 1 + Int(unsafe frame[position]) }
            guard position < range.upperBound else { return }
            let kind = unsafe frame[position]
            position += 1
            guard let next = unsafe end(frame, position, of: kind), next <= range.upperBound else { return }
            if kind == table || kind == list {
                if depth == maxDepth {
                    unsafe frame[position - 1] = bytes
                } else {
                    unsafe flatten(frame, position + 4..<next, isTable: kind == table, depth: depth + 1)
                }
            }
            position = next
        }
    }

    /// The end of a value with a four-byte length prefix; `nil` if the value extends beyond the frame.
    private static func end(_ frame: UnsafeMutableRawBufferPointer, _ position: Int) -> Int? {
        guard position + 4 <= frame.count else { return nil }
        let size = UInt32(bigEndian: unsafe frame.loadUnaligned(fromByteOffset: position, as: UInt32.self))
        return position + 4 + Int(size) <= frame.count ? position + 4 + Int(size) : nil
    }

    /// The end of a value with the type tag `kind`; `nil` for an unknown tag.
    private static func end(_ frame: UnsafeMutableRawBufferPointer, _ position: Int, of kind: UInt8) -> Int? {
        switch UnicodeScalar(kind) {
        case "V": position
        case "t", "b", "B": position + 1
        case "s", "u": position + 2
        case "I", "i", "f": position + 4
        case "D": position + 5
        case "l", "L", "d", "T": position + 8
        case "S", "x", "F", "A": unsafe end(frame, position)
        default: nil
        }
    }
}
