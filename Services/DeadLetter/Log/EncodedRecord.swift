import CarameloAMQP

/// A record encoded as message bodies, which no version of RabbitMQ converts. A large record takes several messages.
///
/// This is format 2 of the store. A body begins with the format's number and a tag: `E` for an entire record, `P` for a
/// piece.
struct EncodedRecord: Sendable {
    /// The most bytes of a record in one message. Every broker version accepts 16 MiB, but it prefetches hundreds of
    /// messages.
    static let maxSize = 128_000
    static let format: UInt8 = 2
    fileprivate static let whole = [format, UInt8(ascii: "E")]
    fileprivate static let piece = [format, UInt8(ascii: "P")]

    /// Tells its pieces from those of other records.
    private let id = UInt64.random(in: .min ... .max)
    private let bytes: [UInt8]

    init(_ record: LogRecord) { bytes = record.format2(after: Self.whole) }

    /// Its messages, which must be published in this order.
    var messages: [AMQPMessage] {
        let count = (bytes.count + Self.maxSize - 1) / Self.maxSize
        if count == 1 { return [AMQPMessage(body: bytes)] }
        return (0..<count).map { number in
            let writer = ByteWriter(Self.piece)
            writer.write(id)
            writer.write(UInt32(number))
            writer.write(UInt32(count))
            return AMQPMessage(body: writer.bytes + bytes.dropFirst(number * Self.maxSize).prefix(Self.maxSize))
        }
    }
}

/// Reassembles records of format 1 or 2 from a stream's messages.
struct RecordAssembler {
    private struct Partial {
        let start: Int
        var last = 0
        var next = 0
        var bytes: [UInt8] = []
    }

    /// An incomplete record is dropped when this many messages have followed its last piece. Its writer has died or
    /// started over.
    private static let maxGap = 10_000
    private var partials: [UInt64: Partial] = [:]

    /// Takes the next message.
    /// - Returns: the record that this message completes, and the offset of its first message.
    mutating func add(_ message: AMQPMessage, at offset: Int) -> (record: LogRecord, start: Int)? {
        let body = message.body
        if let record = LogRecord(format1: message) { return (record, offset) }
        if body.starts(with: EncodedRecord.whole) { return LogRecord(format2: body[2...]).map { ($0, offset) } }
        guard body.starts(with: EncodedRecord.piece) else { return nil }
        return try? addPiece(body[2...], offset)
    }

    private mutating func addPiece(
        _ body: ArraySlice<UInt8>, _ offset: Int
    ) throws(ByteReader.Malformed) -> (record: LogRecord, start: Int)? {
        var reader = ByteReader(body)
        let id = try reader.number(UInt64.self)
        let number = Int(try reader.number(UInt32.self))
        let count = Int(try reader.number(UInt32.self))
        partials = partials.filter { offset - $0.value.last <= Self.maxGap }
        // Ignore a piece whose predecessors are missing, as when reading began in the middle of a record.
        let begun = number == 0 ? Partial(start: offset) : partials.removeValue(forKey: id)
        guard var partial = begun, partial.next == number else { return nil }
        partial.bytes += reader.rest
        partial.last = offset
        partial.next = number + 1
        if partial.next == count { return LogRecord(format2: partial.bytes[2...]).map { ($0, partial.start) } }
        partials[id] = partial
        return nil
    }
}
