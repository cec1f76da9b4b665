extension AMQPMessage {
    /// The bytes of a header frame that are reserved for all properties except the headers.
    static let reservedPropertyBytes = 3_072

    /// Removes headers, largest first, until the message's properties fit into one frame.
    ///
    /// Call it before republishing a received message with additional headers. The original headers may already fill
    /// the frame, and no connection can send a larger frame.
    /// - Parameters:
    ///   - largestFrame: the maximum frame size in bytes. The default is RabbitMQ's default `frame_max`.
    ///   - isKept: returns `true` for the name of a header that must not be removed.
    /// - Returns: the names of the removed headers.
    public mutating func shedHeaders(
        toFit largestFrame: Int = 131_072, except isKept: (String) -> Bool
    ) -> [String] {
        let limit = largestFrame - Self.reservedPropertyBytes
        var shed: [String] = []
        var size = headers.encodedSize
        guard size > limit else { return [] }
        let sizes = headers.map { (name: $0.key, size: [$0.key: $0.value].encodedSize) }
        for header in sizes.sorted(by: { $0.size > $1.size }) where size > limit && !isKept(header.name) {
            headers[header.name] = nil
            size -= header.size
            shed.append(header.name)
        }
        return shed
    }
}

extension AMQPTable {
    /// The encoded size in bytes, without the table's length prefix.
    package var encodedSize: Int { reduce(0) { $0 + 1 + $1.key.wireSize + $1.value.encodedSize } }
}

extension AMQPValue {
    /// The encoded size in bytes, including the type tag.
    fileprivate var encodedSize: Int {
        switch self {
        case .bool: 2
        case .int, .double, .timestamp: 9
        case .decimal: 6
        case .text(let text): 5 + text.wireSize
        case .bytes(let bytes): 5 + bytes.count
        case .table(let table): 5 + table.encodedSize
        case .array(let values): values.reduce(5) { $0 + $1.encodedSize }
        case .void: 1
        }
    }
}
