/// Limits that belong to no single message.
public enum Contract {
    /// The largest body of a message, in bytes.
    public static let maximumBodySize = 65_536
    /// The default currency, ISO 4217. An installation can have another: use the `currency` of a reply or event.
    public static let currency = "COP"
    /// Bookings whose destination begins with this are tests. Only reports for that destination count them.
    public static let testPrefix = "caramelo-test-"
    /// Whether a request_id may have this character.
    public static func isOfID(_ byte: UInt8) -> Bool { Rules.isRequestIDByte(byte) }
    /// The range of amounts in a message, in minor units. It is enough for any fare, and prices can't overflow.
    public static let amounts = 0...1_000_000_000_000_000
    /// The highest booking number, and the highest position in any list. Sums of a few can't overflow, and Lua counts
    /// them exactly.
    static let maxPosition = 1 << 52
}

/// Reads the fields of one message and collects all their problems, so that the sender learns them at once.
struct Fields {
    /// The message.
    let object: JSON.Object
    /// In the order of reading.
    private(set) var problems: [Problem] = []
    /// Nil while fields are read as up to 0.3: by their exact names, and without typed values.
    private let spellings: Spellings?
    /// How many fields were found.
    private var foundCount = 0
    /// The lenient fields whose values can't be used.
    private var unusable: [String] = []

    init(_ object: JSON.Object, _ spellings: Spellings? = nil) {
        self.object = object
        self.spellings = spellings
    }

    /// Reads the fields with these names in any spelling.
    init(_ object: JSON.Object, named names: [String]) { self.init(object, Spellings(of: object, fields: names)) }

    /// The fields of a command's or a query's body.
    /// - Parameter names: the fields to read in any spelling.
    static func of(_ body: [UInt8], named names: [String] = []) throws(CommandError) -> Fields {
        do { return Fields(try JSON.object(body), named: names) } catch { throw .unreadable(error) }
    }

    /// Whether every member was read and is valid. Then no other spelling can change the result. It holds only if no
    /// field was read twice.
    var isFullyRead: Bool { foundCount == object.members.count && problems.isEmpty && unusable.isEmpty }

    /// The names that are no field, and the lenient fields that were ignored.
    var unknown: [String] { (spellings?.unknown ?? []) + unusable }

    /// A field's value as it was sent; nil if it is absent.
    subscript(field: String) -> JSON.Value? { spellings?.values[field] ?? object[field] }

    /// A required field. If it is missing, null or invalid, records a problem and returns nil.
    mutating func required<Value>(_ field: String, _ rule: Rule<Value>) -> Value? {
        guard let value = self[field] else { return missing(field, "is missing") }
        guard markFound(field) else { return nil }
        return value.isNull ? missing(field, "must not be null") : checked(value, field, rule)
    }

    /// An optional field; nil if it is absent or null. If it is invalid, records a problem and returns nil.
    mutating func optional<Value>(_ field: String, _ rule: Rule<Value>) -> Value? {
        guard let value = self[field], markFound(field), !value.isNull else { return nil }
        return checked(value, field, rule)
    }

    /// An optional field whose invalid value is ignored like an unknown field.
    mutating func lenient<Value>(_ field: String, _ rule: Rule<Value>) -> Value? {
        let count = problems.count
        let value = optional(field, rule)
        if problems.count > count { unusable.append(problems.removeLast().field) }
        return value
    }

    /// Whether a field has no problem so far.
    func isValid(_ field: String) -> Bool { !problems.contains { $0.field == field } }

    /// The days from `from` to `to`, which must come together; nil if they are absent or invalid.
    mutating func days() -> ClosedRange<Day>? {
        let from = optional("from", Rules.day)
        let to = optional("to", Rules.day)
        guard isValid("from"), isValid("to") else { return nil }
        switch (from, to) {
        case (nil, nil): return nil
        case (nil, _): report("from", "is missing: from and to must be given together", .missing)
        case (_, nil): report("to", "is missing: from and to must be given together", .missing)
        case (let from?, let to?) where from <= to: return from...to
        default: report("to", "must not be before from", .outOfRange)
        }
        return nil
    }

    /// Adds a problem that no rule for a single field finds.
    mutating func report(_ field: String, _ problem: String, _ code: Problem.Code) {
        problems.append(Problem(field: field, problem: problem, code: code))
    }

    /// Adds the problems of an element of a list, such as `requests[0]`.
    mutating func report(_ nested: [Problem], in element: String) {
        for problem in nested { report("\(element).\(problem.field)", problem.problem, problem.code ?? .malformed) }
    }

    /// The message made of the fields.
    /// - Throws: the problems, if there are any.
    func result<Message>(_ message: Message) throws(CommandError) -> Message {
        guard problems.isEmpty else { throw .invalid(problems) }
        return message
    }

    private mutating func missing<Value>(_ field: String, _ problem: String) -> Value? {
        report(field, problem, .missing)
        return nil
    }

    /// Counts a field as found. Returns false, and records a problem, if its spellings disagree.
    private mutating func markFound(_ field: String) -> Bool {
        foundCount += 1
        guard spellings?.conflicts.contains(field) == true else { return true }
        report(field, "appears in several spellings, with different values", .notAllowed)
        return false
    }

    private mutating func checked<Value>(_ value: JSON.Value, _ field: String, _ rule: Rule<Value>) -> Value? {
        if let result = rule.read(value) { return result }
        if spellings != nil, let untyped = value.untyped { return checked(untyped, field, rule) }
        report(field, "must be \(rule.expectation)", rule.problemCode(value))
        return nil
    }

    /// The id without which a request can't be answered.
    /// - Parameter names: all fields of the message.
    static func requestID(in object: JSON.Object, among names: [String]) throws(Unreadable) -> String {
        var fields = Fields(object, named: names)
        guard let value = fields["request_id"] else {
            let error = Unreadable(.noRequestID, "request_id is missing", code: .missing)
            throw Packaging.explain(error, of: object.bytes, except: .names)
        }
        if let requestID = fields.optional("request_id", Rules.requestID) { return requestID }
        let problem = fields.problems.first
        throw Unreadable(
            .noRequestID, "request_id \(problem?.problem ?? "must be \(Rules.requestID.expectation)")",
            code: problem?.code ?? Rules.requestID.problemCode(value))
    }
}
