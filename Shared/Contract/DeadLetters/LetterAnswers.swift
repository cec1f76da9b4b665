/// A dead letter as lists show it.
public struct LetterLine: Codable, Sendable, Equatable {
    /// 16 hexadecimal digits. It stays the same when the broker redelivers the letter.
    public var id = ""
    /// The queue it came from.
    public var queue = ""
    /// Why it failed, as one word such as `not_json_object`.
    public var reason = ""
    /// Why it failed, for people.
    public var detail = ""
    /// When its service gave it up.
    public var at = Timestamp.earliest
    /// How often it has failed.
    public var attempts = 0
    /// What became of it.
    public var status = LetterStatus.open
    /// The group of letters with the same kind of error.
    public var group = ""
    /// The service that gave up on it; `nil` if it was none of ours.
    public var service: String?
    /// The id that its sender gave it.
    public var messageID: String?
    /// The sender's login, as verified by the broker; `nil` if the message had no `user_id`.
    public var login: String?
    /// The exchange that it was first published to.
    public var exchange = ""
    /// The routing key that it was first published with.
    public var routingKey = ""
    /// The error of its first failure, if it is known.
    public var firstError: String?
    /// When it first failed, if that is known; else the same as `at`.
    public var firstFailedAt = Timestamp.earliest
    /// The size of its body in bytes.
    public var size = 0
    /// The body, if it was requested, is UTF-8 and fits into the reply.
    public private(set) var body: String?
    /// The body in base64, if it was requested, is not UTF-8 and fits into the reply.
    public private(set) var bodyBase64: String?

    /// A line to be filled in.
    public init() {}

    /// The body, if the line has it.
    public var bytes: [UInt8]? {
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
    /// The bytes of a field that is sent as text, or in base64 if it is not UTF-8; `nil` if both are absent.
    public init?(text: String?, base64: String?) {
        guard let bytes = text.map({ Array($0.utf8) }) ?? base64.flatMap(Base64.decode) else { return nil }
        self = bytes
    }

    /// The same for a message.
    var textOrBase64: (text: String?, base64: String?) {
        let text = String(validating: self, as: UTF8.self)
        return (text, text == nil ? Base64.encode(self) : nil)
    }
}

/// A page of letters, the latest first.
public struct LetterPage: Codable, Sendable, Equatable {
    /// The letters.
    public let letters: [LetterLine]
    /// The `after` of the query for the next page; `nil` on the last page.
    public let next: Int?
    /// How many letters all pages have; `nil` if that was not counted.
    public let total: Int?

    /// A page with these letters.
    public init(letters: [LetterLine], next: Int?, total: Int?) {
        self.letters = letters
        self.next = next
        self.total = total
    }
}

/// What a replay is doing.
public enum ReplayState: String, Codable, Sendable, CaseIterable {
    /// It sends letters, or waits for results.
    case running
    /// It sends nothing until it is resumed. Somebody has paused it, or letters have failed again.
    case stopped
    /// All its letters were sent and have a result.
    case finished
}

/// How far a replay is.
public struct ReplayReport: Codable, Sendable, Equatable {
    /// The replay's id.
    public let replay: String
    /// What it is doing.
    public var state = ReplayState.running
    /// Why it is stopped.
    public var note: String?
    /// How many letters it has.
    public var letters = 0
    /// How many of them are done: sent, or skipped because they were no longer open.
    public var position = 0
    /// How many were sent.
    public var sent = 0
    /// How many of those took effect.
    public var succeeded = 0
    /// How many of those failed again.
    public var failed = 0
    /// Who began it.
    public var by: String?
    /// Why.
    public var why: String?
    /// When.
    public let at: Timestamp

    /// The report of a replay that has just begun.
    public init(replay: String, at: Timestamp) {
        self.replay = replay
        self.at = at
    }
}

/// Replays, the latest first, at most 50.
public struct ReplayList: Codable, Sendable, Equatable {
    /// The replays.
    public let replays: [ReplayReport]

    /// A list of these replays.
    public init(replays: [ReplayReport]) { self.replays = replays }
}
