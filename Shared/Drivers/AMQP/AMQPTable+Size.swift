extension AMQPMessage {
    /// The bytes of a frame that other properties may need.
    static let reservedPropertyBytes = 3_072

    /// Removes headers, the largest first, until the rest fits into a frame. A message may arrive with headers that
    /// leave no room for ours, and then no connection could send it.
    /// - Parameters:
    ///   - largestFrame: the maximum frame size; by default RabbitMQ's.
    ///   - isKept: whether a header must stay.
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
    /// Bytes on the wire, without the table's length.
    package var encodedSize: Int { reduce(0) { $0 + 1 + $1.key.utf8.count + $1.value.encodedSize } }
}

extension AMQPValue {
    /// Bytes on the wire, with the letter of its kind.
    fileprivate var encodedSize: Int {
        switch self {
        case .bool: 2
        case .int, .double, .timestamp: 9
        case .decimal: 6
        case .text(let text): 5 + text.utf8.count
        case .bytes(let bytes): 5 + bytes.count
        case .table(let table): 5 + table.encodedSize
        case .array(let values): values.reduce(5) { $0 + $1.encodedSize }
        case .void: 1
        }
    }
}
