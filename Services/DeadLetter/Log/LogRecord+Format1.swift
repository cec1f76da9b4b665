import CarameloAMQP
import CarameloContract

/// Format 1 of the store, written by release 0.1. A record is a message with headers, which the broker converts.
///
/// This format is read so that a compaction can migrate the letters to format 2. Only the markers and the seal for that
/// compaction are written in format 1.
extension LogRecord {
    static let kindHeader = "caramelo-record"
    private static let idHeader = "caramelo-record-id"
    private static let redeliveredHeader = "caramelo-record-redelivered"
    /// The header that holds, as JSON, the headers whose types streams do not preserve.
    private static let packedHeader = "caramelo-headers"

    /// Reads a record as the stream delivers it. Returns `nil` for another format or an unknown kind.
    init?(format1 message: AMQPMessage) {
        guard let value = message.headers[Self.kindHeader] else { return nil }
        var message = message
        message.restoreProperties()
        // RabbitMQ 3.13.0 to 3.13.4 return long texts as bytes.
        for (name, value) in message.headers where name.hasPrefix("caramelo-") || ["by", "why"].contains(name) {
            if case .bytes(let bytes) = value, let text = String(validating: bytes, as: UTF8.self) {
                message.headers[name] = .text(text)
            }
        }
        guard let kind = value.text.flatMap(Kind.init) else { return nil }
        let id = message.headers[Self.idHeader]?.text ?? ""
        let isRedelivered = message.headers[Self.redeliveredHeader] == .bool(true)
        for header in [Self.kindHeader, Self.idHeader, Self.redeliveredHeader, "x-stream-offset"] {
            message.headers[header] = nil
        }
        if let text = message.headers.removeValue(forKey: Self.packedHeader)?.text,
            let packed = JSON.value(text)
        {
            message.headers.merge(HeaderJSON.table(packed)) { ours, _ in ours }
        }
        self.init(kind: kind, id: id, message: message, isRedelivered: isRedelivered)
    }

    /// Encodes the record in a generation's format. Only markers and seals are appended in format 1.
    func messages(for generation: LogGeneration) -> [AMQPMessage] {
        guard generation.isFormat1 else { return EncodedRecord(self).messages }
        var stored = message
        stored.headers[Self.kindHeader] = .text(kind.rawValue)
        stored.headers[Self.idHeader] = .text(id)
        return [stored]
    }
}

extension AMQPMessage {
    /// Restores `type` and `app_id`, which RabbitMQ 4 returns as headers if an earlier broker version wrote the
    /// message.
    /// - Returns: whether the message had such a header.
    @discardableResult
    mutating func restoreProperties() -> Bool {
        let restored = ["x-basic-type", "x-basic-app-id"].map { headers.removeValue(forKey: $0)?.text }
        type = restored[0] ?? type
        appID = restored[1] ?? appID
        return restored.contains { $0 != nil }
    }
}
