/// The reason why one field of a message is invalid.
public struct Problem: Codable, Sendable, Equatable {
    /// The kind of a problem, for programs that show their own texts. Kinds that later releases add have no case: see
    /// ``Problem/rawCode``.
    public enum Code: String, Codable, Sendable, CaseIterable {
        /// A required field is absent or null.
        case missing
        /// The value has the wrong JSON type, such as a string instead of a number.
        case wrongType = "wrong_type"
        /// A string or a list is shorter than the minimum.
        case tooShort = "too_short"
        /// A string, a list or the whole body is longer than the maximum.
        case tooLong = "too_long"
        /// A number or a time is outside its permitted range.
        case outOfRange = "out_of_range"
        /// A string has the wrong form, such as an e-mail address without an `@`.
        case malformed
        /// The value is not one of the permitted values, or conflicts with another field.
        case notAllowed = "not_allowed"
    }

    /// The field's JSON name, such as `passenger_age` or `requests[1].request_id`, or `body` for the whole message.
    public let field: String
    /// An English description, such as "is missing". It never repeats the value, which may be long or private.
    public let problem: String
    /// The `code` field as it was received; nil in the bookings that early releases have stored.
    public let rawCode: String?
    /// The case for ``rawCode``; nil if that property is nil, or has a value without a case in this version.
    public var code: Code? { rawCode.flatMap(Code.init) }

    /// Creates a problem. `problem` continues a sentence that begins with the field's name.
    public init(field: String, problem: String, code: Code?) {
        self.field = field
        self.problem = problem
        rawCode = code?.rawValue
    }

    private enum CodingKeys: String, CodingKey {
        case field, problem
        case rawCode = "code"
    }
}

/// The error for a body that cannot be parsed. Such a command becomes a dead letter without being retried.
public struct Unreadable: Error, Sendable, Equatable, CustomStringConvertible {
    /// The cause of the error. The raw value becomes the dead letter's reason.
    public enum Reason: String, Sendable, CaseIterable {
        /// The body has more than ``Contract/maximumBodySize`` bytes.
        case tooLarge = "too_large"
        /// The body is not valid UTF-8.
        case notUTF8 = "not_utf8"
        /// The body is not valid JSON (RFC 8259), or its outermost value is not an object.
        case notJSONObject = "not_json_object"
        /// A `booking.request` or `booking.cancel` has no valid `request_id`.
        case noRequestID = "no_request_id"
        /// The body is a JSON object, but a field of the expected type is missing, has the wrong type or is out of
        /// range.
        case unexpectedFields = "unexpected_fields"
    }

    /// The cause of the error, for programs.
    public let reason: Reason
    /// One line in English that says what is wrong, and where.
    public let detail: String
    /// The error as a ``Problem`` of one field, or else of `body`.
    let problem: Problem

    /// Creates an error from its cause and a one-line explanation.
    public init(_ reason: Reason, _ detail: String) {
        let code: Problem.Code = reason == .tooLarge ? .tooLong : .malformed
        let field = reason == .noRequestID ? "request_id" : "body"
        self.init(reason, detail, Problem(field: field, problem: detail, code: code))
    }

    init(_ reason: Reason, _ detail: String, _ problem: Problem) {
        self.reason = reason
        self.detail = detail
        self.problem = problem
    }

    /// Compares the cause, the explanation and the problem's code.
    public static func == (left: Self, right: Self) -> Bool {
        left.reason == right.reason && left.detail == right.detail && left.problem.code == right.problem.code
    }

    /// The reason and the detail in one line, for logs.
    public var description: String { "\(reason.rawValue): \(detail)" }
}

/// The error for a command or query that fails validation.
public enum CommandError: Error, Sendable, Equatable {
    /// The body cannot be parsed. Such a command becomes a dead letter.
    case unreadable(Unreadable)
    /// At least one field is invalid. The reply is `invalid_request`, and a command without `reply_to` becomes a dead
    /// letter.
    case invalid([Problem])

    /// The refusal `invalid_request`, with the problems of this error.
    public var reply: CommandReply {
        switch self {
        case .unreadable(let unreadable): .invalid([unreadable.problem])
        case .invalid(let problems): .invalid(problems)
        }
    }
}
