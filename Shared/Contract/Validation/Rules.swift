/// Validates and normalises the value of a field.
struct Rule<Value: Sendable>: Sendable {
    /// A description of a valid value, which completes the sentence "must be …".
    let expectation: String
    /// The published schema of the valid values. It may also accept values that only `read` can refuse.
    private(set) var schema: JSONSchema
    /// Classifies a value that breaks the rule.
    let problemCode: @Sendable (JSON.Value) -> Problem.Code
    /// Returns the normalised value, or nil if the value breaks the rule.
    let read: @Sendable (JSON.Value) -> Value?
    /// Returns the text that represents a value in comparisons and in stored hashes.
    private(set) var comparisonText: @Sendable (Value) -> String = { $0 as? String ?? "\($0)" }
    /// Describes a value for which `expectation` would hide the cause; nil for any other value.
    private(set) var advice: @Sendable (JSON.Value) -> String? = { _ in nil }

    /// By default, an invalid string is classified as `malformed`, and any other invalid value as `wrongType`.
    init(
        expectation: String, schema: JSONSchema,
        problemCode: @escaping @Sendable (JSON.Value) -> Problem.Code = { $0.isText ? .malformed : .wrongType },
        read: @escaping @Sendable (JSON.Value) -> Value?
    ) {
        (self.expectation, self.schema, self.problemCode, self.read) = (expectation, schema, problemCode, read)
    }

    /// Returns the rule for an instruction. It refuses what serializers write for an unset time, such as the year 1 of
    /// Go and .NET, or the beginning of 1970.
    fileprivate func refusingUnset(_ isUnset: @escaping @Sendable (Value) -> Bool) -> Rule {
        var rule = Rule(
            expectation: expectation, schema: schema, problemCode: { read($0) == nil ? problemCode($0) : .outOfRange }
        ) {
            read($0).flatMap { isUnset($0) ? nil : $0 }
        }
        rule.advice = { read($0) == nil ? nil : "lies before 1971, like a serializer's unset value: omit it or set it" }
        return rule.comparing(comparisonText)
    }

    /// Returns the rule with a different `schema`, such as a definition in common.json with the same limits.
    func published(as schema: JSONSchema) -> Rule {
        var rule = self
        rule.schema = schema
        return rule
    }

    /// Returns the rule with the value that applies if the field is omitted, which only the schema uses.
    func publishing(default value: Value) -> Rule where Value: Encodable {
        published(as: schema.merging(["default": value]))
    }

    /// Returns the rule with a different `comparisonText`.
    func comparing(_ text: @escaping @Sendable (Value) -> String) -> Rule {
        var rule = self
        rule.comparisonText = text
        return rule
    }
}

extension Rule<String> {
    /// Accepts a string whose number of code points is within `limits`. U+0000 is refused, because PostgreSQL cannot
    /// store it.
    static func text(_ limits: ClosedRange<Int>) -> Rule {
        Rule(
            expectation: "text of \(limits.lowerBound) to \(limits.upperBound) characters, none of them U+0000",
            schema: [
                "type": "string", "minLength": limits.lowerBound, "maxLength": limits.upperBound,
                "pattern": #"^[^\x00]*$"#,
            ],
            problemCode: { $0.problemCode(ofText: limits) }
        ) {
            guard let text = $0.string, Text.fits(text, limits) else { return nil }
            return text
        }
    }
}

extension Rule<Int> {
    static func integer(_ limits: ClosedRange<Int>) -> Rule {
        Rule(
            expectation: "an integer from \(limits.lowerBound) to \(limits.upperBound)",
            schema: ["type": "integer", "minimum": limits.lowerBound, "maximum": limits.upperBound],
            problemCode: { $0.number?.isInteger == true ? .outOfRange : .wrongType }
        ) {
            guard let integer = $0.integer.map(Int.init), limits.contains(integer) else { return nil }
            return integer
        }.comparing { String($0) }
    }
}

extension Rule<[JSON.Object]> {
    /// Accepts a list of objects whose length is within `sizes`.
    static func objects(_ sizes: ClosedRange<Int>, each description: String) -> Rule {
        Rule(
            expectation: "a list of \(sizes.lowerBound) to \(sizes.upperBound) objects, each \(description)",
            schema: .list(of: Rules.object.schema, sizes),
            problemCode: { value in
                guard let count = value.array?.count, !sizes.contains(count) else { return .wrongType }
                return count < sizes.lowerBound ? .tooShort : .tooLong
            }
        ) { value in
            guard let values = value.array, sizes.contains(values.count) else { return nil }
            let objects = values.compactMap(\.object)
            return objects.count == values.count ? objects : nil
        }
    }
}

extension Rule<[String]> {
    /// Accepts a list of different strings, each valid by `element`, whose length is within `sizes`.
    static func distinct(_ sizes: ClosedRange<Int>, _ element: Rule<String>) -> Rule {
        Rule(
            expectation:
                "a list of \(sizes.lowerBound) to \(sizes.upperBound) different ids, each \(element.expectation)",
            schema: JSONSchema.list(of: element.schema, sizes).merging(["uniqueItems": true]),
            problemCode: { value in
                guard let values = value.array else { return .wrongType }
                guard sizes.contains(values.count) else {
                    return values.count < sizes.lowerBound ? .tooShort : .tooLong
                }
                return values.first { element.read($0) == nil }.map(element.problemCode) ?? .notAllowed
            }
        ) { value in
            guard let values = value.array, sizes.contains(values.count) else { return nil }
            let texts = values.compactMap(element.read)
            return Set(texts).count == values.count ? texts : nil
        }
    }
}

extension Rule<[String]> {
    /// Accepts a list of names of `fields` in any spelling, and returns their exact names.
    static func names(among fields: [String]) -> Rule {
        Rule(
            expectation: "a list of names out of " + fields.joined(separator: ", "), schema: .list(of: .oneOf(fields)),
            problemCode: { $0.array == nil ? .wrongType : .notAllowed }
        ) { value in
            guard let values = value.array else { return nil }
            let names = values.compactMap(\.string).compactMap { name in
                fields.first { Spellings.folded($0) == Spellings.folded(name) }
            }
            return names.count == values.count ? names : nil
        }
    }
}

extension JSON.Value {
    fileprivate var isText: Bool { kind == .string || kind == .escapedString }

    /// Classifies a value that is not a valid string of `limits` code points.
    fileprivate func problemCode(ofText limits: ClosedRange<Int>) -> Problem.Code {
        guard let text = string else { return isText ? .malformed : .wrongType }
        let length = text.unicodeScalars.count
        if length < limits.lowerBound { return .tooShort }
        return length > limits.upperBound ? .tooLong : .malformed
    }
}

/// The rules of the contract, one for each kind of field.
enum Rules {
    static let requestID = Rule<String>(
        expectation: "1 to 64 characters out of A-Z a-z 0-9 . _ -", schema: .common("request_id"),
        problemCode: { $0.problemCode(ofText: 1...64) }
    ) {
        guard let text = $0.string, 1...64 ~= text.utf8.count, text.utf8.allSatisfy(isRequestIDByte) else { return nil }
        return text
    }

    static let groupID = requestID.published(as: .common("group_id"))
    static let holdID = requestID.published(as: .common("hold_id"))
    static let requestIDs = Rule.distinct(BookingGroup.sizes, requestID).published(as: .common("request_ids"))

    /// A publisher's name: the login of its broker user, or the name that booking-intake derives from an `app_id`.
    static let publisher = Rule<String>(
        expectation: "1 to 64 characters out of A-Z a-z 0-9 _ -",
        schema: .common("publisher", orNull: "optional_publisher"),
        problemCode: { $0.problemCode(ofText: 1...64) }
    ) {
        requestID.read($0).flatMap { $0.utf8.contains(UInt8(ascii: ".")) ? nil : $0 }
    }

    /// A passenger's name as release 0.1 accepted it, which may consist of white space only.
    static let nameOrBlank = Rule.text(1...200)
    static let passengerName = Rule<String>(
        expectation: "\(nameOrBlank.expectation), and not only white space", schema: .common("passenger_name"),
        problemCode: nameOrBlank.problemCode
    ) {
        nameOrBlank.read($0).flatMap { Text.trimmed($0).isEmpty ? nil : $0 }
    }
    static let passengerAge = Rule.integer(0...130).published(as: .common("passenger_age"))

    /// An e-mail address. The result is trimmed and keeps its letter case, but is compared in lower case.
    static let email = Rule<String>(
        expectation: "an e-mail address: at most 254 characters, one @ with something on both sides",
        schema: .common("email"), problemCode: { $0.problemCode(ofText: 1...254) }
    ) {
        guard let text = $0.string.map(Text.trimmed), Text.fits(text, 3...254) else { return nil }
        let (bytes, at) = (text.utf8, UInt8(ascii: "@"))
        return bytes.count { $0 == at } == 1 && bytes.first != at && bytes.last != at ? text : nil
    }.comparing { $0.lowercased() }

    /// A destination's name. The length is checked before normalisation, and the result is in NFC, the form in which
    /// destinations are compared.
    static let destination = Rule<String>(
        expectation: Rule.text(1...100).expectation, schema: .common("destination", orNull: "optional_destination"),
        problemCode: { $0.problemCode(ofText: 1...100) }
    ) {
        guard let text = $0.string, Text.fits(text, 1...100) else { return nil }
        return Text.nfc(text)
    }

    static let phone = Rule<String>(
        expectation: "text of 1 to 32 characters", schema: .common(nullable: "optional_phone"),
        problemCode: { $0.problemCode(ofText: 1...32) }
    ) {
        $0.string.map(Text.trimmed).flatMap { Text.fits($0, 1...32) ? $0 : nil }
    }
    static let mailLanguage = Rule<String>(
        expectation: "a language tag such as es, en or en-US", schema: .common(nullable: "optional_language")
    ) {
        $0.string.flatMap(PassengerLanguage.stored)
    }
    static let flightID = Rule.text(1...100).published(as: .common("flight_id"))
    static let flag = Rule<Bool>(
        expectation: "true or false", schema: ["type": "boolean"], problemCode: { _ in .wrongType }, read: { $0.bool }
    ).comparing { String($0) }
    /// A flag that is false by default.
    static let option = flag.published(as: .common(nullable: "flag"))
    /// The flag with which a cancellation also applies to a booking whose flight has departed.
    static let forcedCancellation = flag.published(as: .common(nullable: "force"))
    static let waitForRequest = flag.published(as: .common(nullable: "wait_for_request"))
    /// A time that selects or describes something. An instruction needs ``time``.
    static let anyTime = Rule<Timestamp>(
        expectation: "an RFC 3339 time like 2026-11-21T10:00:00Z", schema: .common("time", orNull: "optional_time")
    ) {
        $0.string.flatMap(Timestamp.init)
    }.comparing { String($0.milliseconds) }
    static let day = Rule<Day>(expectation: "a date like 2026-11-21", schema: .common(nullable: "optional_date")) {
        $0.string.flatMap { Day($0) }
    }
    private static let firstRealYear = 1971
    static let time = anyTime.refusingUnset { Day(of: $0).year < firstRealYear }
    /// A day in an instruction.
    static let realDay = day.refusingUnset { $0.year < firstRealYear }
    static let object = Rule<JSON.Object>(
        expectation: "an object", schema: ["type": "object"], problemCode: { _ in .wrongType }, read: { $0.object })
    static let forecastDays = Rule.integer(1...60)
    /// A page cursor that is a positive number, or an empty string for the first page.
    static let numericCursor = Rule<String>(
        expectation: "the value of next from the previous page", schema: .common(nullable: "page")
    ) {
        guard let text = $0.string, text.isEmpty || Int(text).map((1...Contract.maxPosition).contains) == true else {
            return nil
        }
        return text
    }
    /// A page cursor for a list that is not ordered by number, or an empty string for the first page.
    static let textCursor = Rule<String>(expectation: numericCursor.expectation, schema: .common(nullable: "place")) {
        $0.string.flatMap { Text.fits($0, 0...200) ? $0 : nil }
    }
    static let amount = Rule.integer(Contract.amounts).published(as: .common("amount"))
    static let total = Rule.integer(0...3 * Contract.amounts.upperBound).published(as: .common("total"))
    static let seats = Rule.integer(0...1_000_000).published(as: .common("seats"))
    static let revision = Rule.integer(0...Int.max).published(as: .common(nullable: "revision"))
    static let chunk = Rule.integer(0...Contract.maxPosition / SettledChunk.size)

    static func isRequestIDByte(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "_"), UInt8(ascii: "-"):
            true
        default:
            false
        }
    }
}

extension Rule where Value: CaseIterable & RawRepresentable, Value.RawValue == String {
    static func oneOf() -> Rule {
        let names = Value.allCases.map(\.rawValue)
        return Rule(
            expectation: (names.count > 2 ? "one of " : "") + names.joined(separator: names.count > 2 ? ", " : " or "),
            schema: .oneOf(names), problemCode: { $0.isText ? .notAllowed : .wrongType }
        ) {
            $0.string.flatMap(Value.init(rawValue:))
        }
    }
}
