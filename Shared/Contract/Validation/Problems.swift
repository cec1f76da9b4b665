/// The reason why one field of a message is invalid.
public struct Problem: Codable, Sendable, Equatable {
    /// The kind of a problem, for programs that show their own texts.
    public struct Code: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// A required field is absent or null.
        public static let missing: Self = "missing"
        /// The value has the wrong JSON type, such as a string instead of a number.
        public static let wrongType: Self = "wrong_type"
        /// A string or a list is shorter than the minimum.
        public static let tooShort: Self = "too_short"
        /// A string, a list or the whole body is longer than the maximum.
        public static let tooLong: Self = "too_long"
        /// A number or a time is outside its permitted range.
        public static let outOfRange: Self = "out_of_range"
        /// A string has the wrong form, such as an e-mail address without an `@`.
        public static let malformed: Self = "malformed"
        /// The field is unknown, or its value is not permitted or conflicts with another field.
        public static let notAllowed: Self = "not_allowed"
    }

    /// The field's JSON name, such as `passenger_age` or `requests[1].request_id`, or `body` for the whole message.
    public let field: String
    /// An English description, such as "is missing". It never repeats the value, which may be long or private.
    public let problem: String
    /// The kind of the problem; nil in the bookings that early releases have stored.
    public let code: Code?

    /// Creates a problem. `problem` continues a sentence that begins with the field's name.
    public init(field: String, problem: String, code: Code?) {
        self.field = field
        self.problem = problem
        self.code = code
    }

    /// The problem of a removable field that is null, which may mean either to keep or to remove the stored value.
    package static func nullOverStoredValue(_ field: String) -> Problem {
        let problem = "is null, but has a stored value: omit the field to keep the value, or name it in remove"
        return Problem(field: field, problem: problem, code: .notAllowed)
    }
}

/// The error for a body that cannot be parsed. Such a command becomes a dead letter without being retried.
package struct Unreadable: Error, Sendable, Equatable, CustomStringConvertible {
    /// The cause of the error. The raw value becomes the dead letter's reason.
    package enum Reason: String, Sendable, CaseIterable {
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
    package let reason: Reason
    /// One line in English that says what is wrong, and where.
    package let detail: String
    /// The error as a ``Problem`` of one field, or else of `body`.
    let problem: Problem

    /// Creates an error from its cause and a one-line explanation.
    package init(_ reason: Reason, _ detail: String) {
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
    package static func == (left: Self, right: Self) -> Bool {
        left.reason == right.reason && left.detail == right.detail && left.problem.code == right.problem.code
    }

    /// The reason and the detail in one line, for logs.
    package var description: String { "\(reason.rawValue): \(detail)" }
}

/// The error for a command or query that fails validation.
package enum CommandError: Error, Sendable, Equatable {
    /// The body cannot be parsed. Such a command becomes a dead letter.
    case unreadable(Unreadable)
    /// At least one field is invalid. The reply is `invalid_request`, and a command without `reply_to` becomes a dead
    /// letter.
    case invalid([Problem])

    /// The refusal `invalid_request`, with the problems of this error.
    package var reply: CommandReply {
        switch self {
        case .unreadable(let unreadable): .invalid([unreadable.problem])
        case .invalid(let problems): .invalid(problems)
        }
    }
}
