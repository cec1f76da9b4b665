import CarameloAMQP

/// Format 2 of the store. A record is a table with the record's kind, its id and the message's properties and headers,
/// followed by the message body.
extension LogRecord {
    /// Encodes the record, and returns the bytes preceded by `prefix`.
    func format2(after prefix: [UInt8]) -> [UInt8] {
        // The nonce makes each record unique, so that readers can deduplicate.
        var head: AMQPTable = [
            "record": .text(kind.rawValue), "record_id": .text(id), "nonce": .int(.random(in: .min ... .max)),
        ]
        if isRedelivered { head["redelivered"] = .bool(true) }
        for (name, property) in AMQPMessage.textProperties {
            head[name] = message[keyPath: property].map { .text($0) }
        }
        head["timestamp"] = message.timestamp.map { .timestamp($0) }
        head["priority"] = message.priority.map { .int(Int64($0)) }
        if !message.isPersistent { head["transient"] = .bool(true) }
        if !message.headers.isEmpty { head["headers"] = .table(message.headers) }
        let writer = ByteWriter(prefix)
        writer.write(head)
        return writer.bytes + message.body
    }

    /// Decodes the output of ``format2(after:)`` without its prefix. Returns `nil` for malformed bytes or an unknown
    /// kind.
    init?(format2 bytes: ArraySlice<UInt8>) {
        var reader = ByteReader(bytes)
        guard let head = try? reader.table(), let kind = head["record"]?.text.flatMap(Kind.init) else { return nil }
        var message = AMQPMessage(body: Array(reader.rest))
        for (name, property) in AMQPMessage.textProperties { message[keyPath: property] = head[name]?.text }
        if case .timestamp(let seconds) = head["timestamp"] { message.timestamp = seconds }
        message.priority = head["priority"]?.int.flatMap { UInt8(exactly: $0) }
        message.isPersistent = head["transient"] == nil
        if case .table(let headers) = head["headers"] { message.headers = headers }
        let isRedelivered = head["redelivered"] == .bool(true)
        self.init(kind: kind, id: head["record_id"]?.text ?? "", message: message, isRedelivered: isRedelivered)
        nonce = head["nonce"]?.int
    }
}
