/// The summary of a dead letter in a ``LetterPage``.
package struct LetterLine: Codable, Sendable, Equatable {
    /// The dead letter's permanent id, 16 hexadecimal digits. It does not change when the broker redelivers the letter.
    package var id = ""
    /// The queue in which the message failed.
    package var queue = ""
    /// The cause of the failure as a code, such as `not_json_object`.
    package var reason = ""
    /// The cause of the failure as text for people.
    package var detail = ""
    /// The time at which the message was dead-lettered.
    package var at = Timestamp.earliest
    /// The number of failed attempts to process the message.
    package var attempts = 0
    /// Whether the dead letter is open, being replayed, replayed or discarded.
    package var status = LetterStatus.open
    /// The id that all dead letters with the same kind of error share.
    package var group = ""
    /// The service that dead-lettered the message; nil if no Caramelo service did.
    package var service: String?
    /// The AMQP `message_id` of the message; nil if it has none.
    package var messageID: String?
    /// The sender's login, as verified by the broker; `nil` if the message had no `user_id`.
    package var login: String?
    /// The exchange to which the message was originally published.
    package var exchange = ""
    /// The routing key with which the message was originally published.
    package var routingKey = ""
    /// The error of the first failed attempt; nil if it is unknown.
    package var firstError: String?
    /// The time of the first failed attempt, or the same as ``at`` if that time is unknown.
    package var firstFailedAt = Timestamp.earliest
    /// The size of the message body in bytes.
    package var size = 0
    /// The body, if it was requested, is UTF-8 and fits into the reply.
    package private(set) var body: String?
    /// The body in base64, if it was requested, is not UTF-8 and fits into the reply.
    package private(set) var bodyBase64: String?

    /// Creates a line with empty values, whose properties the caller then sets.
    package init() {}

    /// The body, decoded from ``body`` or ``bodyBase64``; nil if the line has neither.
    package var bytes: [UInt8]? {
        get { [UInt8](text: body, base64: bodyBase64) }
        set { (body, bodyBase64) = newValue?.textOrBase64 ?? (nil, nil) }
    }

    private enum CodingKeys: String, CodingKey {
        case id, queue, reason, detail, at, attempts, status, group, service
        case messageID = "message_id"
        case login, exchange
        case routingKey = "routing_key"
        case firstError = "first_error"
        case firstFailedAt = "first_failed_at"
        case size, body
        case bodyBase64 = "body_base64"
    }
}

extension [UInt8] {
    /// Decodes bytes that a message carries either as text or, if they are not UTF-8, in Base64. Fails if `text` is nil
    /// and `base64` is nil or invalid.
    package init?(text: String?, base64: String?) {
        guard let bytes = text.map({ Array($0.utf8) }) ?? base64.flatMap(Base64.decode) else { return nil }
        self = bytes
    }

    /// The bytes as a message carries them: as text if they are UTF-8, and otherwise in Base64.
    var textOrBase64: (text: String?, base64: String?) {
        let text = String(validating: self, as: UTF8.self)
        return (text, text == nil ? Base64.encode(self) : nil)
    }
}

/// The reply to `dead-letter.list`: one page of dead letters.
package struct LetterPage: Codable, Sendable, Equatable {
    /// The dead letters of this page, newest first.
    package let letters: [LetterLine]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    package let next: Int?
    /// The number of dead letters on all pages; nil except on the first page of a query without `contains`.
    package let total: Int?

    /// Creates a page. Pass nil as `next` for the last page.
    package init(letters: [LetterLine], next: Int?, total: Int?) {
        self.letters = letters
        self.next = next
        self.total = total
    }
}

/// The state of a replay of dead letters.
package enum ReplayState: String, Codable, Sendable, CaseIterable {
    /// The replay is sending dead letters, or waiting for their results.
    case running
    /// The replay sends nothing until it is resumed, because an operator has paused it or messages have failed again.
    case stopped
    /// All dead letters of the replay were sent and have a result.
    case finished
}

/// The progress of a replay of dead letters.
package struct ReplayReport: Codable, Sendable, Equatable {
    /// The replay's id, with which it can be paused and resumed.
    package let replay: String
    /// Whether the replay is running, stopped or finished.
    package var state = ReplayState.running
    /// The reason why the replay is stopped; nil in the other states.
    package var note: String?
    /// The number of dead letters in the replay.
    package var letters = 0
    /// The number of dead letters that were sent, or skipped because they were no longer open.
    package var position = 0
    /// The number of dead letters that were sent back to their queues.
    package var sent = 0
    /// The number of sent messages that were processed successfully.
    package var succeeded = 0
    /// The number of sent messages that failed again.
    package var failed = 0
    /// The operator who started the replay.
    package var by: String?
    /// The reason that the operator gave for the replay; nil if there is none.
    package var why: String?
    /// The time at which the replay was started.
    package let at: Timestamp

    /// Creates the report of a running replay, with zero counts.
    package init(replay: String, at: Timestamp) {
        self.replay = replay
        self.at = at
    }
}

/// The reply to `dead-letter.replays`.
package struct ReplayList: Codable, Sendable, Equatable {
    /// Up to 50 replays, newest first.
    package let replays: [ReplayReport]

    /// Creates a reply from replays that are already sorted and limited.
    package init(replays: [ReplayReport]) { self.replays = replays }
}
