import CarameloAMQP
import CarameloContract

@testable import CarameloDeadLetter

extension LogRecord {
    /// The record as a format 1 message, as release 0.1 published it.
    var asReleased: AMQPMessage {
        var stored = message
        // Headers that streams of RabbitMQ 3.10 did not keep, as JSON.
        let packed = stored.headers.filter { header in
            switch header.value {
            case .text, .int, .bool, .bytes, .timestamp: false
            case .double(let value): !value.isFinite
            case .decimal, .table, .array, .void: true
            }
        }
        for name in packed.keys { stored.headers[name] = nil }
        if !packed.isEmpty {
            let json = JSON.encode(packed.mapValues(HeaderJSON.init))
            stored.headers["caramelo-headers"] = .text(String(decoding: json, as: UTF8.self))
        }
        stored.headers["caramelo-record"] = .text(kind.rawValue)
        stored.headers["caramelo-record-id"] = .text(id)
        if isRedelivered { stored.headers["caramelo-record-redelivered"] = .bool(true) }
        return stored
    }
}
