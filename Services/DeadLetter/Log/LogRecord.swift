import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// A record of the log, such as an arriving letter or an operator's action.
///
/// A record's outcome depends only on the preceding records, so all replicas derive the same state. If two records
/// conflict, the first record wins.
struct LogRecord {
    /// The raw values are stored. Kinds may be added, but never renamed.
    enum Kind: String {
        /// A letter arrived, or came back after a replay.
        case letter
        /// A replayed letter took effect.
        case replayed
        case discard, edit, undo
        case replay
        /// The next letters of a replay are about to be sent.
        case step
        /// Replayed letters timed out without a result.
        case lost
        case pause, resume
        /// A read barrier that does not change the state. Once the writer has read the marker back, the writer has also
        /// read all earlier records.
        case marker
        /// Ends this generation for a compaction. Later records are ignored.
        case seal
        /// In a snapshot: an item of the letters' history.
        case snapshotActivity = "kept-act"
        /// In a snapshot: a replay.
        case snapshotReplay = "kept-replay"
        /// In a snapshot: a message or a body of the letter that follows.
        case part
        /// In a snapshot: a letter.
        case snapshotLetter = "kept"
    }

    /// The headers of records that are not letters.
    enum Field {
        static let by = "by"
        static let reason = "why"
        static let at = "at"
        static let action = "action"
        static let count = "count"
        static let isCanary = "canary"
        static let rate = "rate"
        static let maxFailures = "most-failures"
        static let before = "before"
        static let isPurge = "purge"
    }

    let kind: Kind
    /// The idempotency key: two records with the same id count once.
    let id: String
    let message: AMQPMessage
    /// Whether the broker said that it may have delivered the letter before.
    var isRedelivered = false
    /// A random number that identifies one encoding of the record, so that duplicated messages can be detected. It is
    /// set when the record is read. Records of earlier releases have no nonce.
    var nonce: Int?

    func text(_ header: String) -> String? { message.headers[header]?.text }
    func int(_ header: String) -> Int? { message.headers[header]?.int }
    var at: Timestamp { text(Field.at).flatMap { Timestamp($0) } ?? .now }
}

extension LogRecord {
    /// A record with the current time.
    init(_ kind: Kind, id: String = MessageID.random(), _ headers: AMQPTable = [:], body: [UInt8] = []) {
        var message = AMQPMessage(body: body)
        message.headers = headers
        message.headers[Field.at] = .text(Timestamp.now.description)
        self.init(kind: kind, id: id, message: message)
    }

    /// A record of an operator's action.
    static func action(_ kind: Kind, _ author: Author, _ headers: AMQPTable = [:], body: [UInt8] = []) -> LogRecord {
        var headers = headers
        headers[Field.by] = .text(author.by)
        headers[Field.reason] = author.reason.map { .text($0) }
        return LogRecord(kind, id: author.id, headers, body: body)
    }

    static func letter(_ letter: Letter, isRedelivered: Bool) -> LogRecord {
        LogRecord(kind: .letter, id: MessageID.random(), message: letter.stored, isRedelivered: isRedelivered)
    }

    static func replayed(_ letter: String, in replay: String) -> LogRecord {
        LogRecord(.replayed, [FailureHeader.letter: .text(letter), FailureHeader.replay: .text(replay)])
    }

    static func step(_ step: ReplayStep, count: Int) -> LogRecord {
        LogRecord(.step, step.headers.merging([Field.count: .int(Int64(count))]) { $1 })
    }

    /// A record that reopens the outstanding letters of a replay.
    /// - Parameter step: the replay's next step. The record has no effect if that step has run meanwhile.
    static func lost(before step: ReplayStep, reason: String) -> LogRecord {
        LogRecord(.lost, step.headers.merging([Field.reason: .text(reason)]) { $1 })
    }

    /// - Parameter time: the compaction drops the letters that were resolved before this time.
    static func seal(before time: Timestamp) -> LogRecord { LogRecord(.seal, [Field.before: .text(time.description)]) }

    /// A record of a snapshot, with `value` as its JSON body.
    /// - Parameter snapshotID: see ``StoreState/PendingSnapshots/indexMaps``.
    static func snapshot(_ kind: Kind, _ value: some Encodable, snapshotID: String) -> LogRecord {
        LogRecord(kind: kind, id: snapshotID, message: AMQPMessage(body: JSON.encode(value)))
    }

    /// Decodes the body of a record that ``snapshot(_:_:snapshotID:)`` created.
    func snapshot<Value: Decodable>(_ type: Value.Type) -> Value? {
        try? JSON.decode(type, from: message.body, limit: .max)
    }
}

/// The author of an action, and the author's reason. `id` is the action's idempotency key.
struct Author: Sendable {
    let id: String
    let by: String
    let reason: String?
}
