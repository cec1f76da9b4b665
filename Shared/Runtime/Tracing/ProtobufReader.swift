/// Reads the parts of Protocol Buffers that OTLP responses need. Reading stops at malformed data.
struct ProtobufReader {
    private enum Value {
        case number(UInt64)
        case bytes(ArraySlice<UInt8>)
    }

    /// The fields by number. If a field occurs several times, its last value is kept.
    private var fields: [UInt64: Value] = [:]

    init(_ bytes: some Sequence<UInt8>) {
        var rest = Array(bytes)[...]
        while let tag = Self.varint(&rest) {
            switch tag & 7 {
            case 0:
                guard let number = Self.varint(&rest) else { return }
                fields[tag >> 3] = .number(number)
            case 1: rest = rest.dropFirst(8)
            case 2:
                guard let length = Self.varint(&rest), length <= rest.count else { return }
                fields[tag >> 3] = .bytes(rest.prefix(Int(length)))
                rest = rest.dropFirst(Int(length))
            case 5: rest = rest.dropFirst(4)
            default: return
            }
        }
    }

    private static func varint(_ rest: inout ArraySlice<UInt8>) -> UInt64? {
        var value: UInt64 = 0
        for shift in stride(from: UInt64(0), to: 64, by: 7) {
            guard let byte = rest.popFirst() else { return nil }
            value |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return value }
        }
        return nil
    }

    /// The value of a varint field; `nil` if the field is missing or does not fit into an `Int`.
    func integer(_ field: UInt64) -> Int? {
        guard case .number(let number) = fields[field] else { return nil }
        return Int(exactly: number)
    }

    /// The value of a string field. Invalid UTF-8 is replaced by U+FFFD.
    func text(_ field: UInt64) -> String? {
        guard case .bytes(let bytes) = fields[field] else { return nil }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// The embedded message in a field.
    func message(_ field: UInt64) -> ProtobufReader? {
        guard case .bytes(let bytes) = fields[field] else { return nil }
        return ProtobufReader(bytes)
    }
}
