/// A value that is parsed, validated and encoded according to one table of its fields. Only the library's own types are
/// meant to conform.
public protocol FieldTable: Encodable, Sendable, Equatable {
    /// Creates a value with default properties, which parsing then fills in.
    init()
    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    static var fields: [MessageField<Self>] { get }
}

extension FieldTable {
    /// The JSON names of all fields.
    static var fieldNames: [String] {
        // This runs for every message. In a generic context, a key path or `flatMap` would look up type metadata on
        // each call, so a plain loop is used.
        var names: [String] = []
        names.reserveCapacity(16)
        for field in fields {
            names.append(field.name)
            if let pairedName = field.pairedName { names.append(pairedName) }
        }
        return names
    }

    /// Creates a value from the valid fields, and records the problems of the invalid fields in `fields`.
    init(_ fields: inout Fields) {
        self.init()
        for field in Self.fields { field.read(&fields, &self) }
    }

    /// Returns the names of the object's members that have no effect.
    static func ignoredNames(in object: JSON.Object) -> [String] {
        var fields = Fields(object, named: fieldNames)
        if Self.fields.contains(where: { $0.isLenient }) { _ = Self(&fields) }
        return fields.unknown
    }

    /// Encodes the value as a JSON object. Optional properties that are nil are omitted.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        for field in Self.fields { try field.write(self, &container) }
    }
}

/// A command or query that is refused if any of its fields is invalid. ``BookingRequest`` does not conform, because an
/// invalid request is stored and rejected instead.
public protocol TableMessage: FieldTable {}

extension TableMessage {
    /// Parses and validates a message body.
    /// - Throws: `CommandError` if the body is not a JSON object, or with the problems of all invalid fields.
    public static func read(_ body: [UInt8]) throws(CommandError) -> Self { try readFields(body) { _, _ in } }

    /// Parses and validates a message body. If each field is valid, calls `check` to report conflicts between fields.
    static func readFields(
        _ body: [UInt8], check: (Self, inout Fields) -> Void
    ) throws(CommandError) -> Self {
        var fields = try Fields.of(body, named: fieldNames)
        let message = Self(&fields)
        if fields.problems.isEmpty { check(message, &fields) }
        return try fields.result(message)
    }
}

/// An entry in a ``FieldTable``, which links a JSON name to a property and a validation rule. Only the library can
/// create such entries.
public struct MessageField<Message>: Sendable {
    typealias Property<Value> = any WritableKeyPath<Message, Value> & Sendable

    let name: String
    /// The name of a second field that this entry reads and writes, as `to` belongs to `from`.
    private(set) var pairedName: String?
    /// Whether an invalid value is ignored.
    private(set) var isLenient = false
    let property: any PartialKeyPath<Message> & Sendable
    private(set) var read: @Sendable (inout Fields, inout Message) -> Void
    let write: @Sendable (Message, inout KeyedEncodingContainer<FieldName>) throws -> Void
    /// Returns the text that represents the field's value in comparisons and hashes; nil if the field is absent.
    let comparisonText: @Sendable (Message) -> String?

    /// A field that may be missing or null.
    init<Value: Encodable>(_ name: String, _ property: Property<Value?>, _ rule: Rule<Value>) {
        self.name = name
        self.property = property
        read = { if let value = $0.optional(name, rule) { $1[keyPath: property] = value } }
        write = { if let value = $0[keyPath: property] { try $1.write(value, as: name) } }
        comparisonText = { $0[keyPath: property].map(rule.comparisonText) }
    }

    /// An optional field whose invalid value is ignored.
    init<Value: Encodable>(_ name: String, lenient property: Property<Value?>, _ rule: Rule<Value>) {
        self.init(name, property, rule)
        isLenient = true
        read = { if let value = $0.lenient(name, rule) { $1[keyPath: property] = value } }
    }

    /// A field that keeps its stored value if it is missing, and removes that value if it is null.
    init<Value: Encodable>(_ name: String, update property: Property<FieldUpdate<Value>>, _ rule: Rule<Value>) {
        self.name = name
        self.property = property
        read = { if $0[name] != nil { $1[keyPath: property] = FieldUpdate(to: $0.optional(name, rule)) } }
        write = { message, container in
            switch message[keyPath: property] {
            case .keep: break
            case .remove: try container.encodeNil(forKey: FieldName(stringValue: name))
            case .set(let value): try container.write(value, as: name)
            }
        }
        comparisonText = { $0[keyPath: property].applied(to: nil).map(rule.comparisonText) }
    }

    /// A required list of objects that have a table of their own.
    init<Element: FieldTable>(_ name: String, list property: Property<[Element]>, _ rule: Rule<[JSON.Object]>) {
        self.name = name
        self.property = property
        read = { fields, message in
            let objects = fields.required(name, rule) ?? []
            message[keyPath: property] = fields.elements(objects, of: name)
        }
        write = { try $1.write($0[keyPath: property], as: name) }
        comparisonText = { String(decoding: $0[keyPath: property].flatMap { JSON.encode($0) }, as: UTF8.self) }
    }

    /// An optional list of objects that have a table of their own.
    init<Element: FieldTable>(_ name: String, list property: Property<[Element]?>, _ rule: Rule<[JSON.Object]>) {
        self.name = name
        self.property = property
        read = { fields, message in
            guard let objects = fields.optional(name, rule) else { return }
            message[keyPath: property] = fields.elements(objects, of: name) as [Element]
        }
        write = { if let elements = $0[keyPath: property] { try $1.write(elements, as: name) } }
        comparisonText = {
            $0[keyPath: property].map { String(decoding: $0.flatMap { JSON.encode($0) }, as: UTF8.self) }
        }
    }

    /// An optional field with one text, or a list of different texts. A single text is written without a list.
    init(_ name: String, oneOrList property: Property<[String]>, upTo limit: Int, _ rule: Rule<String>) {
        self.name = name
        self.property = property
        read = { fields, message in
            let isList = fields[name]?.array != nil
            let texts =
                isList ? fields.optional(name, .distinct(1...limit, rule)) : fields.optional(name, rule).map { [$0] }
            message[keyPath: property] = texts ?? []
        }
        write = { message, container in
            let texts = message[keyPath: property]
            if texts.count == 1 { try container.write(texts[0], as: name) }
            if texts.count > 1 { try container.write(texts, as: name) }
        }
        comparisonText = { $0[keyPath: property].description }
    }

    /// A required field.
    init<Value: Encodable>(_ name: String, required property: Property<Value>, _ rule: Rule<Value>) {
        self.init(name, property, rule) { $0.required(name, rule) }
    }

    /// A field whose property keeps its default if the field is missing or null.
    init<Value: Encodable>(_ name: String, withDefault property: Property<Value>, _ rule: Rule<Value>) {
        self.init(name, property, rule) { $0.optional(name, rule) }
    }

    /// The ``DryRun`` flag of a command that supports dry runs. It is read under both of its names, and written as
    /// `name`.
    init(_ name: String, dryRun property: Property<Bool?>) {
        self.name = name
        self.property = property
        read = { $1[keyPath: property] = DryRun.read(&$0) }
        write = { if let flag = $0[keyPath: property] { try $1.write(flag, as: name) } }
        comparisonText = { $0[keyPath: property].map(Rules.flag.comparisonText) }
    }

    /// A field of a nested message, which is stored in the property `part` but appears at the top level of the JSON.
    init<Part>(_ field: MessageField<Part>, in part: Property<Part>) {
        name = field.name
        pairedName = field.pairedName
        isLenient = field.isLenient
        property = part
        read = { field.read(&$0, &$1[keyPath: part]) }
        write = { try field.write($0[keyPath: part], &$1) }
        comparisonText = { field.comparisonText($0[keyPath: part]) }
    }

    /// The range of days in the fields `from` and `to`, which must be given together.
    init(from: Property<Day?>, to: Property<Day?>) {
        name = "from"
        pairedName = "to"
        property = from
        read = {
            let days = $0.days()
            $1[keyPath: from] = days?.lowerBound
            $1[keyPath: to] = days?.upperBound
        }
        write = {
            if let day = $0[keyPath: from] { try $1.write(day, as: "from") }
            if let day = $0[keyPath: to] { try $1.write(day, as: "to") }
        }
        comparisonText = { Day.range($0[keyPath: from], $0[keyPath: to])?.description }
    }

    private init<Value: Encodable>(
        _ name: String, _ property: Property<Value>, _ rule: Rule<Value>,
        take: @escaping @Sendable (inout Fields) -> Value?
    ) {
        self.name = name
        self.property = property
        read = { if let value = take(&$0) { $1[keyPath: property] = value } }
        write = { try $1.write($0[keyPath: property], as: name) }
        comparisonText = { rule.comparisonText($0[keyPath: property]) }
    }
}

extension Fields {
    /// Parses the objects of the list `name`, and records their problems.
    fileprivate mutating func elements<Element: FieldTable>(_ objects: [JSON.Object], of name: String) -> [Element] {
        var elements: [Element] = []
        for (index, object) in objects.enumerated() {
            var nested = Fields(object, named: Element.fieldNames)
            elements.append(Element(&nested))
            report(nested.problems, in: "\(name)[\(index)]")
        }
        return elements
    }
}

/// A coding key for a name that is known only at run time.
struct FieldName: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }
    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
}

extension KeyedEncodingContainer<FieldName> {
    /// Encodes a value, with the container's specialized method if the value is a string, an integer or a Boolean.
    /// Those methods are faster than the generic method.
    fileprivate mutating func write(_ value: some Encodable, as name: String) throws {
        let key = FieldName(stringValue: name)
        switch value {
        case let text as String: try encode(text, forKey: key)
        case let number as Int: try encode(number, forKey: key)
        case let flag as Bool: try encode(flag, forKey: key)
        default: try encode(value, forKey: key)
        }
    }
}
