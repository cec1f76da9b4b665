import CarameloCZlib
import CarameloContract
import Foundation

/// Fuzzes the code with which the runtime and the dead-letter service remove envelopes, encodings and compression from
/// a message body.
///
/// A mutation of compressed data rarely has the right checksum. An input that begins with `z` is therefore compressed
/// before it is read.
struct FuzzedPackedBody: FuzzedReader {
    private static let compressionMark = UInt8(ascii: "z")
    /// The values of zlib's `windowBits` for gzip, deflate and raw deflate.
    private static let windows: [Int32] = [15 + 16, 15, -15]

    func samples() throws -> [[UInt8]] {
        try SampleFiles.messages().filter { $0.name.hasPrefix("booking.cancel.") }.flatMap { _, body -> [[UInt8]] in
            let text = String(decoding: body, as: UTF8.self)
            let base64 = Data(body).base64EncodedString()
            let wrapped = [
                base64, String(decoding: JSON.encode([text]).dropFirst().dropLast(), as: UTF8.self),
                #"{"messageType":["urn:message"],"message":\#(text)}"#,
                #"{"specversion":"1.0","type":"a","data":\#(text)}"#,
                #"{"specversion":"1.0","type":"a","data_base64":"\#(base64)"}"#,
                #"{"type":"Buffer","data":\#(body)}"#, #"{"pattern":"a","data":\#(text)}"#,
                #"{"task":"a","args":[\#(text)],"kwargs":{}}"#, #"[[],\#(text),{"callbacks":null}]"#,
                text.replacing("request_id", with: "RequestId"), "email=ana%40example.com&name=Ana+G%C3%B3mez",
            ].map { Array($0.utf8) }
            let utf16: [UInt8] = text.utf16.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
            let latin1: [UInt8] = #"{"email":"ana@example.com","name":"Inés"}"#.unicodeScalars.map { UInt8($0.value) }
            let (high, low) = body.count.quotientAndRemainder(dividingBy: 256)
            let section: [UInt8] = [0x00, 0x53, 0x77, 0xB1, 0, 0, UInt8(high), UInt8(low)]
            let compressed: [[UInt8]] = Self.windows.map { Self.compressed(body, window: $0) }
            let marked: [[UInt8]] = wrapped.map { [Self.compressionMark] + $0 }
            let encoded: [[UInt8]] = [utf16, latin1, section + body]
            return Array([wrapped, marked, compressed, encoded].joined())
        }
    }

    func read(_ input: [UInt8]) throws {
        let window = Self.windows[input.count % Self.windows.count]
        let body =
            input.first == Self.compressionMark ? Self.compressed(Array(input.dropFirst()), window: window) : input
        for decoding in Decoding.allCases { _ = decoding.contents(of: body, atLeast: 6) }
        _ = Unpacking.command(in: body)
        let contents = try Unpacking.unpack(body)
        precondition(contents.count <= max(body.count, Contract.maximumBodySize), "the size limit is exceeded")
    }

    private static func compressed(_ bytes: [UInt8], window: Int32) -> [UInt8] {
        var stream = z_stream()
        let size = Int32(MemoryLayout<z_stream>.size)
        precondition(deflateInit2_(&stream, 1, Z_DEFLATED, window, 1, Z_DEFAULT_STRATEGY, zlibVersion(), size) == Z_OK)
        defer { deflateEnd(&stream) }
        var input = bytes
        return [UInt8](unsafeUninitializedCapacity: Int(deflateBound(&stream, UInt(bytes.count)))) { output, count in
            input.withUnsafeMutableBufferPointer { input in
                (stream.next_in, stream.avail_in) = (input.baseAddress, UInt32(input.count))
                (stream.next_out, stream.avail_out) = (output.baseAddress, UInt32(output.count))
                precondition(deflate(&stream, Z_FINISH) == Z_STREAM_END)
            }
            count = Int(stream.total_out)
        }
    }
}
