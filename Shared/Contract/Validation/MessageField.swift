/// An entry in a ``FieldTable``, which links a JSON name to a property, a validation rule and a description.
///
/// The description goes into the message's schema and into the message reference. A field needs none if the definition
/// of its value in common.json says everything.
package struct MessageField<Message>: Sendable {
    typealias Property<Value> = any WritableKeyPath<Message, Value> & Sendable

    let name: String
    /// The name of a second field that this entry reads and writes, as `to` belongs to `from`.
    private(set) var pairedName: String?
    /// Whether the message removes the stored value, and a function that makes it do so; nil if it cannot be removed.
    private var removal: (isRemoved: @Sendable (Message) -> Bool, remove: @Sendable (inout Message) -> Void)?
    let property: any PartialKeyPath<Message> & Sendable
    private(set) var read: @Sendable (inout Fields, inout Message) -> Void
    private(set) var write: @Sendable (Message, inout KeyedEncodingContainer<FieldName>) throws -> Void
    /// Returns the text that represents the field's value in comparisons and hashes; nil if the field is absent.
    let comparisonText: @Sendable (Message) -> String?
    /// What the message's schema says about each field that this entry reads.
    private(set) var schemas: [FieldSchema]

    func isRemoved(by message: Message) -> Bool { removal?.isRemoved(message) == true }

    /// A field that may be missing or null.
    init<Value: Encodable>(
        _ name: String, _ property: Property<Value?>, _ rule: Rule<Value>, _ description: String? = nil
    ) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, rule.schema, description)]
        read = { if let value = $0.optional(name, rule) { $1[keyPath: property] = value } }
        write = { if let value = $0[keyPath: property] { try $1.write(value, as: name) } }
        comparisonText = { $0[keyPath: property].map(rule.comparisonText) }
    }

    /// An optional text, for which forms send an empty string if it has no value.
    init(_ name: String, unlessBlank property: Property<String?>, _ rule: Rule<String>, _ description: String? = nil) {
        self.init(name, property, rule, description)
        read = { if let value = $0.optional(name, unlessBlank: rule) { $1[keyPath: property] = value } }
    }

    /// A field that keeps its stored value if it is missing. That value cannot be removed, so null is refused.
    init<Value: Encodable>(
        _ name: String, neverNull property: Property<Value?>, _ rule: Rule<Value>, _ description: String? = nil
    ) {
        self.init(name, property, rule)
        schemas = [FieldSchema(name, neverNull: rule.schema, description)]
        read = { if $0[name] != nil { $1[keyPath: property] = $0.required(name, rule) } }
    }

    /// A field that is read, but never written.
    init<Value: Encodable>(
        _ name: String, readOnly property: Property<Value?>, _ rule: Rule<Value>, _ description: String
    ) {
        self.init(name, property, rule, description)
        write = { _, _ in }
    }

    /// A flag that counts as false if it is missing or null.
    init(_ name: String, falseIfOmitted property: Property<Bool?>, _ description: String) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, Rules.option.schema, description)]
        read = { $1[keyPath: property] = $0.optional(name, Rules.flag) }
        write = { if let flag = $0[keyPath: property] { try $1.write(flag, as: name) } }
        comparisonText = { Rules.flag.comparisonText($0[keyPath: property] ?? false) }
    }

    /// A field that keeps its stored value if it is missing or null, and that can be named in a list of removals.
    init<Value: Encodable>(
        _ name: String, update property: Property<FieldUpdate<Value>>, _ rule: Rule<Value>, _ description: String? = nil
    ) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, rule.schema, description)]
        read = { if let value = $0.optional(name, rule) { $1[keyPath: property] = .set(value) } }
        write = { if case .set(let value) = $0[keyPath: property] { try $1.write(value, as: name) } }
        comparisonText = { $0[keyPath: property].applied(to: nil).map(rule.comparisonText) }
        removal = ({ $0[keyPath: property] == .remove }, { $0[keyPath: property] = .remove })
    }

    /// The list of the `removable` fields whose stored values the message removes. It must follow these fields.
    /// - Parameter nulls: receives the names of the other `removable` fields that are null.
    init(_ name: String, removing removable: [MessageField], nulls: Property<[String]>) {
        self.name = name
        property = nulls
        let rule = Rule.names(among: removable.map(\.name))
        let description = "The fields whose stored values are removed. The command must not have a value for them."
        schemas = [FieldSchema(name, rule.schema, description)]
        read = { fields, message in
            let removed = fields.optional(name, rule) ?? []
            for field in removable {
                let isNull = fields[field.name]?.isNull
                if !removed.contains(field.name) {
                    if isNull == true { message[keyPath: nulls].append(field.name) }
                } else if isNull == false {
                    fields.report(field.name, "must not have a value if \(name) names it", .notAllowed)
                } else {
                    field.removal?.remove(&message)
                }
            }
        }
        write = { message, container in
            let removed = removable.filter { $0.isRemoved(by: message) }.map(\.name)
            if !removed.isEmpty { try container.write(removed, as: name) }
        }
        comparisonText = { _ in nil }
    }

    /// A required list of objects that have a table of their own.
    init<Element: FieldTable>(
        _ name: String, list property: Property<[Element]>, _ rule: Rule<[JSON.Object]>, _ description: String
    ) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, required: rule.schema.merging(["items": Element.schema]), description)]
        read = { fields, message in
            let objects = fields.required(name, rule) ?? []
            message[keyPath: property] = fields.elements(objects, of: name)
        }
        write = { try $1.write($0[keyPath: property], as: name) }
        comparisonText = { String(decoding: $0[keyPath: property].flatMap { JSON.encode($0) }, as: UTF8.self) }
    }

    /// An optional list of objects that have a table of their own.
    init<Element: FieldTable>(
        _ name: String, list property: Property<[Element]?>, _ rule: Rule<[JSON.Object]>, _ description: String
    ) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, rule.schema.merging(["items": Element.schema]), description)]
        read = { fields, message in
            guard let objects = fields.optional(name, rule) else { return }
            message[keyPath: property] = fields.elements(objects, of: name) as [Element]
        }
        write = { if let elements = $0[keyPath: property] { try $1.write(elements, as: name) } }
        comparisonText = {
            $0[keyPath: property].map { String(decoding: $0.flatMap { JSON.encode($0) }, as: UTF8.self) }
        }
    }

    /// An optional object with these fields.
    /// - Parameter empty: the value of an object without members.
    init<Part: Encodable & Sendable>(
        _ name: String, object property: Property<Part?>, empty: Part, _ members: [MessageField<Part>],
        _ description: String
    ) {
        self.name = name
        self.property = property
        schemas = [FieldSchema(name, JSONSchema.object(members.flatMap(\.schemas)), description)]
        read = { fields, message in
            guard let object = fields.optional(name, Rules.object) else { return }
            var nested = Fields(object, named: members.map(\.name))
            var part = empty
            for member in members { member.read(&nested, &part) }
            fields.report(nested.allProblems, in: name)
            message[keyPath: property] = part
        }
        write = { if let part = $0[keyPath: property] { try $1.write(part, as: name) } }
        comparisonText = { $0[keyPath: property].map { String(decoding: JSON.encode($0), as: UTF8.self) } }
    }

    /// An optional field with one text, or a list of different texts. A single text is written without a list.
    init(
        _ name: String, oneOrList property: Property<[String]>, upTo limit: Int, _ rule: Rule<String>,
        _ description: String
    ) {
        self.name = name
        self.property = property
        let list = Rule.distinct(1...limit, rule)
        let forms: JSONSchema = ["anyOf": [rule.schema, list.schema]]
        schemas = [FieldSchema(name, forms, description)]
        read = { fields, message in
            let isList = fields[name]?.isContainer == true
            let texts = isList ? fields.optional(name, list) : fields.optional(name, rule).map { [$0] }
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
    init<Value: Encodable>(
        _ name: String, required property: Property<Value>, _ rule: Rule<Value>, _ description: String? = nil
    ) {
        self.init(FieldSchema(name, required: rule.schema, description), property, rule) { $0.required(name, rule) }
    }

    /// A field whose property keeps its default if the field is missing or null.
    init<Value: Encodable>(
        _ name: String, withDefault property: Property<Value>, _ rule: Rule<Value>, _ description: String? = nil
    ) {
        self.init(FieldSchema(name, rule.schema, description), property, rule) { $0.optional(name, rule) }
    }

    /// The ``DryRun`` flag of a command that supports dry runs. It is read under both of its names, and written as
    /// `name`.
    init(_ name: String, dryRun property: Property<Bool?>) {
        self.name = name
        self.property = property
        schemas = DryRun.names.map {
            let description = $0 == name ? "Only report what would happen." : "Another name for \(name)."
            return FieldSchema($0, Rules.flag.schema, description)
        }
        read = { $1[keyPath: property] = DryRun.read(&$0) }
        write = { if let flag = $0[keyPath: property] { try $1.write(flag, as: name) } }
        comparisonText = { $0[keyPath: property].map(Rules.flag.comparisonText) }
    }

    /// A field of a nested message, which is stored in the property `part` but appears at the top level of the JSON.
    init<Part>(_ field: MessageField<Part>, in part: Property<Part>) {
        name = field.name
        pairedName = field.pairedName
        property = part
        schemas = field.schemas
        read = { field.read(&$0, &$1[keyPath: part]) }
        write = { try field.write($0[keyPath: part], &$1) }
        comparisonText = { field.comparisonText($0[keyPath: part]) }
    }

    /// The range of days in the fields `from` and `to`, which must be given together.
    /// - Parameters:
    ///   - prefix: precedes both names.
    ///   - description: describes the first day.
    init(prefix: String = "", from: Property<Day?>, to: Property<Day?>, _ description: String) {
        let (first, last) = (prefix + "from", prefix + "to")
        name = first
        pairedName = last
        property = from
        let day = Rules.day.schema
        let end = "The last day of the range, not before `\(first)`. Give both fields or neither."
        schemas = [FieldSchema(first, day, description, needs: last), FieldSchema(last, day, end, needs: first)]
        read = {
            let days = $0.days(from: first, to: last)
            $1[keyPath: from] = days?.lowerBound
            $1[keyPath: to] = days?.upperBound
        }
        write = {
            if let day = $0[keyPath: from] { try $1.write(day, as: first) }
            if let day = $0[keyPath: to] { try $1.write(day, as: last) }
        }
        comparisonText = { Day.range($0[keyPath: from], $0[keyPath: to])?.description }
    }

    private init<Value: Encodable>(
        _ schema: FieldSchema, _ property: Property<Value>, _ rule: Rule<Value>,
        take: @escaping @Sendable (inout Fields) -> Value?
    ) {
        let name = schema.name
        self.name = name
        self.property = property
        schemas = [schema]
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
            report(nested.allProblems, in: "\(name)[\(index)]")
        }
        return elements
    }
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
