/// Writes the parts of Protocol Buffers that OTLP needs. Each method appends one field.
struct ProtobufWriter {
    private(set) var bytes: [UInt8] = []

    private mutating func varint(_ value: UInt64) {
        var rest = value
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }

    private mutating func tag(_ field: Int, _ type: UInt64) { varint(UInt64(field) << 3 | type) }

    /// Writes an integer, Boolean or enumeration as a varint.
    mutating func integer(_ field: Int, _ value: Int64) {
        tag(field, 0)
        varint(UInt64(bitPattern: value))
    }

    /// Writes a `fixed64`, or the bit pattern of a `double`.
    mutating func fixed64(_ field: Int, _ value: UInt64) {
        tag(field, 1)
        withUnsafeBytes(of: value.littleEndian) { bytes += $0 }
    }

    /// Writes a length-delimited field.
    mutating func bytes(_ field: Int, _ value: some Collection<UInt8>) {
        tag(field, 2)
        varint(UInt64(value.count))
        bytes += value
    }

    /// Writes a trace id or span id as big-endian bytes.
    mutating func id(_ field: Int, _ value: some FixedWidthInteger & Sendable) {
        withUnsafeBytes(of: value.bigEndian) { bytes(field, $0) }
    }

    /// Writes a string as UTF-8.
    mutating func text(_ field: Int, _ value: String) { bytes(field, value.utf8) }

    /// Writes an embedded message.
    mutating func message(_ field: Int, _ write: (inout ProtobufWriter) -> Void) {
        var inner = ProtobufWriter()
        write(&inner)
        bytes(field, inner.bytes)
    }
}
