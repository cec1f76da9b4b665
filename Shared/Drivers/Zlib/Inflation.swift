import CarameloCZlib

/// The result of decompressing with zlib, up to a limit, or until the data ends or is damaged.
package struct Inflation {
    /// The raw values are zlib's `windowBits`: 15 is the largest window, and adding 32 detects the header.
    package enum Format: Int32, CaseIterable {
        case gzipOrZlib = 47
        case rawDeflate = -15
    }

    package private(set) var contents: [UInt8] = []
    /// Whether the data was read to its proper end.
    package private(set) var isComplete = false

    package init(of bytes: [UInt8], format: Format, limit: Int) {
        var stream = z_stream()
        guard caramelo_inflate_init(&stream, format.rawValue) == Z_OK else { return }
        defer { inflateEnd(&stream) }
        var (input, status) = (bytes, Z_OK)
        // Deflate compresses by a factor of about 1,000 at most.
        contents = [UInt8](unsafeUninitializedCapacity: min(limit, 1_100 * bytes.count)) { output, count in
            let capacity = output.count
            input.withUnsafeMutableBufferPointer { input in
                (stream.next_in, stream.avail_in) = (input.baseAddress, UInt32(input.count))
                (stream.next_out, stream.avail_out) = (output.baseAddress, UInt32(capacity))
                status = inflate(&stream, Z_SYNC_FLUSH)
            }
            count = capacity - Int(stream.avail_out)
        }
        isComplete = status == Z_STREAM_END
    }
}
