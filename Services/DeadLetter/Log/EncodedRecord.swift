import CarameloAMQP

/// A log record encoded entirely in message bodies, because no version of RabbitMQ converts bodies. A large record is
/// split into several messages, called pieces.
///
/// This is format 2 of the store. Each body begins with the format number and a tag: `E` for an entire record, or `P`
/// for a piece.
struct EncodedRecord: Sendable {
    /// The maximum number of record bytes in one message. Every broker version accepts 16 MiB, but the broker holds
    /// hundreds of prefetched messages in memory.
    static let maxSize = 128_000
    static let format: UInt8 = 2
    fileprivate static let whole = [format, UInt8(ascii: "E")]
    static let piece = [format, UInt8(ascii: "P")]

    /// Distinguishes this record's pieces from the pieces of other records.
    private let id = UInt64.random(in: .min ... .max)
    private let bytes: [UInt8]

    init(_ record: LogRecord) { bytes = record.format2(after: Self.whole) }

    /// The record's messages, which must be published in this order.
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

    /// The number of messages after an incomplete record's latest piece at which the record is dropped. By then, the
    /// record's writer has died or started over.
    private static let maxGap = 10_000
    private var partials: [UInt64: Partial] = [:]

    /// Adds the next message of the stream.
    /// - Returns: the record that this message completes, if any, and the offset of the record's first message.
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
