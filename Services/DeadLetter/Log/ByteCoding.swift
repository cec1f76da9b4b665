import CarameloAMQP

/// Serializes numbers, strings and headers. Each header value begins with a type tag.
final class ByteWriter {
    private(set) var bytes: [UInt8]

    /// - Parameter bytes: a prefix for the output.
    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Writes a number in big-endian order.
    func write(_ number: some FixedWidthInteger) {
        withUnsafeBytes(of: number.bigEndian) { bytes.append(contentsOf: $0) }
    }

    /// Writes the number of bytes, then the bytes.
    func write(_ part: some Collection<UInt8>) {
        write(UInt32(part.count))
        bytes.append(contentsOf: part)
    }

    func write(_ table: AMQPTable) {
        write(UInt32(table.count))
        for (name, value) in table {
            write(name.utf8)
            write(value)
        }
    }

    private func write(_ value: AMQPValue) {
        switch value {
        case .bool(let value): type("t").write(UInt8(value ? 1 : 0))
        case .int(let value): type("l").write(value)
        case .double(let value): type("d").write(value.bitPattern)
        case .text(let value): type("S").write(value.utf8)
        case .bytes(let value): type("x").write(value)
        case .timestamp(let value): type("T").write(value)
        case .decimal(let scale, let value):
            type("D").write(scale)
            write(value)
        case .table(let value): type("F").write(value)
        case .array(let values):
            type("A").write(UInt32(values.count))
            for value in values { write(value) }
        case .void: _ = type("V")
        }
    }

    /// Writes a type tag of AMQP 0-9-1.
    private func type(_ letter: Unicode.Scalar) -> ByteWriter {
        bytes.append(UInt8(ascii: letter))
        return self
    }
}

/// Deserializes the output of a ``ByteWriter``.
struct ByteReader {
    /// The bytes end too early, or have an unknown type.
    struct Malformed: Error {}

    /// The unread bytes.
    private(set) var rest: ArraySlice<UInt8>

    init(_ bytes: ArraySlice<UInt8>) { rest = bytes }

    private mutating func take(_ count: Int) throws(Malformed) -> ArraySlice<UInt8> {
        guard count <= rest.count else { throw Malformed() }
        defer { rest = rest.dropFirst(count) }
        return rest.prefix(count)
    }

    mutating func number<Number: FixedWidthInteger>(_: Number.Type = Number.self) throws(Malformed) -> Number {
        try take(Number.bitWidth / 8).reduce(0) { $0 << 8 | Number(truncatingIfNeeded: $1) }
    }

    mutating func bytes() throws(Malformed) -> ArraySlice<UInt8> { try take(Int(number(UInt32.self))) }

    mutating func text() throws(Malformed) -> String { String(decoding: try bytes(), as: UTF8.self) }

    mutating func table() throws(Malformed) -> AMQPTable {
        var table: AMQPTable = [:]
        for _ in 0..<(try number(UInt32.self)) {
            let name = try text()
            table[name] = try value()
        }
        return table
    }

    private mutating func value() throws(Malformed) -> AMQPValue {
        switch Unicode.Scalar(try number(UInt8.self)) {
        case "t": return .bool(try number(UInt8.self) != 0)
        case "l": return .int(try number())
        case "d": return .double(Double(bitPattern: try number()))
        case "S": return .text(try text())
        case "x": return .bytes(Array(try bytes()))
        case "T": return .timestamp(try number())
        case "D": return .decimal(scale: try number(), value: try number())
        case "F": return .table(try table())
        case "A":
            var values: [AMQPValue] = []
            for _ in 0..<(try number(UInt32.self)) { values.append(try value()) }
            return .array(values)
        case "V": return .void
        default: throw Malformed()
        }
    }
}
