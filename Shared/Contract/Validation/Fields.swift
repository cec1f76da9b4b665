/// The limits and defaults that apply to all messages.
public enum Contract {
    /// The maximum size of a message body, in bytes. A larger command becomes a dead letter.
    public static let maximumBodySize = 65_536
    /// The ISO 4217 code of the default currency. An installation can have another currency, so use the `currency` of a
    /// reply or event.
    public static let currency = "COP"
    /// The prefix of test destinations. Bookings to such a destination count only in the reports for that destination.
    public static let testPrefix = "caramelo-test-"
    /// The header with which a message makes its `app_id` the publisher, although it has a `user_id`. The `user_id`
    /// then only identifies the person who has sent the message.
    package static let publisherHeader = (name: "publisher-from", value: "app_id")
    /// Returns whether a byte is allowed in a request id, group id or hold id: `A–Z a–z 0–9 . _ -`.
    public static func isOfID(_ byte: UInt8) -> Bool { Rules.isRequestIDByte(byte) }
    /// The permitted range of an amount, in minor units. The limit keeps prices from overflowing.
    public static let amounts = 0...1_000_000_000_000_000
    /// The highest booking number, and the highest position in any list. Sums of a few such numbers cannot overflow,
    /// and Lua's doubles represent each of them exactly.
    static let maxPosition = 1 << 52
}

/// Reads and validates the fields of one message. It collects all problems, so that a single reply can report them.
struct Fields {
    /// The parsed message.
    let object: JSON.Object
    /// The problems so far, in the order in which the fields were read.
    private(set) var problems: [Problem] = []
    /// The alternative spellings of the field names. If this is nil, fields are read as in releases up to 0.3: only by
    /// their exact names, and without kombu's typed values.
    private let spellings: Spellings?
    /// The number of fields that were read and were present in the message.
    private var foundCount = 0

    init(_ object: JSON.Object, _ spellings: Spellings? = nil) {
        self.object = object
        self.spellings = spellings
    }

    /// Creates a reader that accepts these field names in any spelling.
    init(_ object: JSON.Object, named names: [String]) { self.init(object, Spellings(of: object, fields: names)) }

    /// Parses the body of a command or query, and returns its reader.
    /// - Parameter names: the field names to accept in any spelling.
    static func of(_ body: [UInt8], named names: [String] = []) throws(CommandError) -> Fields {
        do { return Fields(try JSON.object(body), named: names) } catch { throw .unreadable(error) }
    }

    /// Whether every member of the message was read and is valid. In that case, reading the message again with
    /// alternative spellings cannot change the result. The value is correct only if no field was read twice.
    var isFullyRead: Bool { foundCount == object.members.count && problems.isEmpty }

    /// The problems of the members that are no field of the message.
    var unknown: [Problem] { spellings.map(UnknownFields.problems) ?? [] }

    /// The problems of the invalid fields, followed by those of the unknown members.
    var allProblems: [Problem] { problems + unknown }

    /// A field's value as it was sent; nil if it is absent.
    subscript(field: String) -> JSON.Value? { spellings?.values[field] ?? object[field] }

    /// Reads a required field. If it is missing, null or invalid, records a problem and returns nil.
    mutating func required<Value>(_ field: String, _ rule: Rule<Value>) -> Value? {
        guard let value = self[field] else { return missing(field, "is missing") }
        guard markFound(field) else { return nil }
        return value.isNull ? missing(field, "must not be null") : checked(value, field, rule)
    }

    /// Reads an optional field, and returns nil if it is absent or null. If it is invalid, records a problem and
    /// returns nil.
    mutating func optional<Value>(_ field: String, _ rule: Rule<Value>) -> Value? {
        guard let value = self[field], markFound(field), !value.isNull else { return nil }
        return checked(value, field, rule)
    }

    /// Reads an optional text, which counts as absent if it is empty or only white space.
    mutating func optional(_ field: String, unlessBlank rule: Rule<String>) -> String? {
        if let text = self[field]?.string, Text.trimmed(text).isEmpty {
            _ = markFound(field)
            return nil
        }
        return optional(field, rule)
    }

    /// Whether a field has no problem so far.
    func isValid(_ field: String) -> Bool { !problems.contains { $0.field == field } }

    /// Reads the first and the last day of a range, which must be given together. Returns nil if they are absent or
    /// invalid.
    mutating func days(from first: String, to last: String) -> ClosedRange<Day>? {
        let from = optional(first, Rules.day)
        let to = optional(last, Rules.day)
        guard isValid(first), isValid(last) else { return nil }
        switch (from, to) {
        case (nil, nil): return nil
        case (nil, _): report(first, "is missing: \(first) and \(last) must be given together", .missing)
        case (_, nil): report(last, "is missing: \(first) and \(last) must be given together", .missing)
        case (let from?, let to?) where from <= to: return from...to
        default: report(last, "must not be before \(first)", .outOfRange)
        }
        return nil
    }

    /// Records a problem, such as a conflict between fields, that the rule of a single field cannot detect.
    mutating func report(_ field: String, _ problem: String, _ code: Problem.Code) {
        problems.append(Problem(field: field, problem: problem, code: code))
    }

    /// Records the problems of a list element, and prefixes their field names with `element`, such as `requests[0]`.
    mutating func report(_ nested: [Problem], in element: String) {
        for problem in nested { report("\(element).\(problem.field)", problem.problem, problem.code ?? .malformed) }
    }

    /// Returns `message` if every member is a valid field, and throws the problems otherwise.
    func result<Message>(_ message: Message) throws(CommandError) -> Message {
        let problems = allProblems
        guard problems.isEmpty else { throw .invalid(problems) }
        return message
    }

    /// Throws all problems if a field is invalid. Use this instead of ``result(_:)`` for a command whose duplicates are
    /// answered even if they have unknown members.
    /// - Returns: the problems of the unknown members, for which the handler must refuse a new command.
    func unknownMembersOfValidMessage() throws(CommandError) -> [Problem] {
        guard problems.isEmpty else { throw .invalid(allProblems) }
        try DryRun.refuse(in: object, unknown: unknown)
        return unknown
    }

    private mutating func missing<Value>(_ field: String, _ problem: String) -> Value? {
        report(field, problem, .missing)
        return nil
    }

    /// Counts a field as found. If the field has several spellings with different values, records a problem and returns
    /// false.
    private mutating func markFound(_ field: String) -> Bool {
        foundCount += 1
        guard spellings?.conflicts.contains(field) == true else { return true }
        report(field, "appears in several spellings, with different values", .notAllowed)
        return false
    }

    private mutating func checked<Value>(_ value: JSON.Value, _ field: String, _ rule: Rule<Value>) -> Value? {
        if let result = rule.read(value) { return result }
        if spellings != nil, let untyped = value.untyped { return checked(untyped, field, rule) }
        report(field, rule.explanation(of: value), rule.problemCode(value))
        return nil
    }

    /// Checks `request_id`, without which a message cannot be stored or get an outcome.
    /// - Parameter names: the names of all fields of the message.
    static func requireRequestID(in object: JSON.Object, among names: [String]) throws(Unreadable) {
        var fields = Fields(object, named: names)
        func error(_ text: String, _ code: Problem.Code) -> Unreadable {
            Unreadable(.noRequestID, "request_id \(text)", Problem(field: "request_id", problem: text, code: code))
        }
        guard let value = fields["request_id"] else {
            if !Packaging.isEnvelope(object), let envelope = fields.spellings?.envelope {
                throw error("is missing; \(UnknownFields.reported(envelope)) \(UnknownFields.enveloping)", .missing)
            }
            throw Packaging.explain(error("is missing", .missing), of: object.bytes, except: .names)
        }
        if fields.optional("request_id", Rules.requestID) != nil { return }
        let problem = fields.problems.first
        throw error(
            problem?.problem ?? "must be \(Rules.requestID.expectation)",
            problem?.code ?? Rules.requestID.problemCode(value))
    }
}
