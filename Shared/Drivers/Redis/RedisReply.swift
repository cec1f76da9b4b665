import CarameloCHiredis

/// The server's reply to one command.
package enum RedisReply: Sendable, Equatable {
    case null
    case integer(Int)
    /// A text or a status such as `OK`; bytes that are not UTF-8 become U+FFFD.
    case text(String)
    case array([RedisReply])
    /// An error within an array. Other errors are thrown.
    case error(String)

    /// The text, `nil` for other replies.
    package var string: String? {
        if case .text(let text) = self { text } else { nil }
    }

    /// The value of an integer reply, or of a text that contains an integer, because Redis stores numbers as text;
    /// `nil` for other replies.
    package var int: Int? {
        switch self {
        case .integer(let value): value
        case .text(let text): Int(text)
        case .null, .array, .error: nil
        }
    }

    /// The elements of an array; `nil` for other replies.
    package var elements: [RedisReply]? {
        if case .array(let replies) = self { replies } else { nil }
    }

    /// Copies a reply from hiredis' memory. The recursion is bounded, because hiredis limits the nesting of replies.
    init(copying reply: UnsafePointer<redisReply>) {
        switch unsafe reply.pointee.type {
        case REDIS_REPLY_INTEGER:
            self = unsafe .integer(Int(reply.pointee.integer))
        case REDIS_REPLY_STRING, REDIS_REPLY_STATUS:
            self = unsafe .text(Self.text(of: reply))
        case REDIS_REPLY_ERROR:
            self = unsafe .error(Self.text(of: reply))
        case REDIS_REPLY_ARRAY:
            self = unsafe .array(
                UnsafeBufferPointer(start: reply.pointee.element, count: reply.pointee.elements).map { element in
                    unsafe element.map { unsafe RedisReply(copying: $0) } ?? .null
                })
        default:
            self = .null
        }
    }

    private static func text(of reply: UnsafePointer<redisReply>) -> String {
        let bytes = unsafe UnsafeRawBufferPointer(start: reply.pointee.str, count: reply.pointee.len)
        return unsafe String(decoding: bytes, as: UTF8.self)
    }
}
