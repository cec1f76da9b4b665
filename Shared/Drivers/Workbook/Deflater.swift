import CarameloCZlib

/// Compresses one file of a ZIP archive incrementally, with about 256 KiB of memory.
@safe final class Deflater {
    /// zlib keeps the address of the stream, so the stream must not move.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    /// The CRC-32 of the input so far.
    private(set) var checksum = 0

    var inputCount: Int { unsafe Int(stream.pointee.total_in) }
    var outputCount: Int { unsafe Int(stream.pointee.total_out) }

    init() {
        unsafe stream.initialize(to: z_stream())
        // A negative window size omits zlib's own header, which ZIP does not use.
        let status = unsafe deflateInit2_(
            stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, -MAX_WBITS, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
            Int32(MemoryLayout<z_stream>.size))
        precondition(status == Z_OK, "zlib is out of memory")
    }

    deinit {
        unsafe deflateEnd(stream)
        unsafe stream.deallocate()
    }

    /// Compresses a chunk, and appends the available output to `output`. zlib buffers some output until the last chunk.
    func compress(_ bytes: [UInt8], isLast: Bool = false, into output: inout [UInt8]) {
        var input = bytes
        unsafe input.withUnsafeMutableBufferPointer { input in
            if !input.isEmpty { checksum = unsafe Int(crc32(UInt(checksum), input.baseAddress, UInt32(input.count))) }
            unsafe stream.pointee.next_in = input.baseAddress
            unsafe stream.pointee.avail_in = UInt32(input.count)
            repeat {
                output += unsafe [UInt8](unsafeUninitializedCapacity: 16 << 10) { buffer, count in
                    unsafe stream.pointee.next_out = buffer.baseAddress
                    unsafe stream.pointee.avail_out = UInt32(buffer.count)
                    unsafe deflate(stream, isLast ? Z_FINISH : Z_NO_FLUSH)
                    count = unsafe buffer.count - Int(stream.pointee.avail_out)
                }
            } while unsafe stream.pointee.avail_out == 0
        }
    }
}
