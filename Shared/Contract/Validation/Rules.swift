/// Validates and normalises the value of a field.
struct Rule<Value: Sendable>: Sendable {
    /// A description of a valid value, which completes the sentence "must be …".
    let expectation: String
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
        expectation: String,
        problemCode: @escaping @Sendable (JSON.Value) -> Problem.Code = { $0.isText ? .malformed : .wrongType },
        read: @escaping @Sendable (JSON.Value) -> Value?
    ) {
        (self.expectation, self.problemCode, self.read) = (expectation, problemCode, read)
    }

    /// Returns the rule for an instruction. It refuses what serializers write for an unset time, such as the year 1 of
    /// Go and .NET, or the beginning of 1970.
    fileprivate func refusingUnset(_ isUnset: @escaping @Sendable (Value) -> Bool) -> Rule {
        var rule = Rule(expectation: expectation, problemCode: { read($0) == nil ? problemCode($0) : .outOfRange }) {
            read($0).flatMap { isUnset($0) ? nil : $0 }
        }
        rule.advice = { read($0) == nil ? nil : "lies before 1971, like a serializer's unset value: omit it or set it" }
        return rule.comparing(comparisonText)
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
            expectation: "a list of names out of " + fields.joined(separator: ", "),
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
        expectation: "1 to 64 characters out of A-Z a-z 0-9 . _ -", problemCode: { $0.problemCode(ofText: 1...64) }
    ) {
        guard let text = $0.string, 1...64 ~= text.utf8.count, text.utf8.allSatisfy(isRequestIDByte) else { return nil }
        return text
    }

    static let requestIDs = Rule.distinct(BookingGroup.sizes, requestID)

    /// A publisher's name: the login of its broker user, or the name that booking-intake derives from an `app_id`.
    static let publisher = Rule<String>(
        expectation: "1 to 64 characters out of A-Z a-z 0-9 _ -", problemCode: { $0.problemCode(ofText: 1...64) }
    ) {
        requestID.read($0).flatMap { $0.utf8.contains(UInt8(ascii: ".")) ? nil : $0 }
    }

    /// A passenger's name as release 0.1 accepted it, which may consist of white space only.
    static let nameOrBlank = Rule.text(1...200)
    static let passengerName = Rule<String>(
        expectation: "\(nameOrBlank.expectation), and not only white space", problemCode: nameOrBlank.problemCode
    ) {
        nameOrBlank.read($0).flatMap { Text.trimmed($0).isEmpty ? nil : $0 }
    }
    static let passengerAge = Rule.integer(0...130)

    /// An e-mail address. The result is trimmed and keeps its letter case, but is compared in lower case.
    static let email = Rule<String>(
        expectation: "an e-mail address: at most 254 characters, one @ with something on both sides",
        problemCode: { $0.problemCode(ofText: 1...254) }
    ) {
        guard let text = $0.string.map(Text.trimmed), Text.fits(text, 3...254) else { return nil }
        let (bytes, at) = (text.utf8, UInt8(ascii: "@"))
        return bytes.count { $0 == at } == 1 && bytes.first != at && bytes.last != at ? text : nil
    }.comparing { $0.lowercased() }

    /// A destination's name. The length is checked before normalisation, and the result is in NFC, the form in which
    /// destinations are compared.
    static let destination = Rule<String>(
        expectation: Rule.text(1...100).expectation, problemCode: { $0.problemCode(ofText: 1...100) }
    ) {
        guard let text = $0.string, Text.fits(text, 1...100) else { return nil }
        return Text.nfc(text)
    }

    static let phone = Rule<String>(
        expectation: "text of 1 to 32 characters", problemCode: { $0.problemCode(ofText: 1...32) }
    ) {
        $0.string.map(Text.trimmed).flatMap { Text.fits($0, 1...32) ? $0 : nil }
    }
    static let mailLanguage = Rule<String>(expectation: "a language tag such as es, en or en-US") {
        $0.string.flatMap(PassengerLanguage.stored)
    }
    static let flightID = Rule.text(1...100)
    static let flag = Rule<Bool>(expectation: "true or false", problemCode: { _ in .wrongType }) { $0.bool }
        .comparing { String($0) }
    /// A time that selects or describes something. An instruction needs ``time``.
    static let anyTime = Rule<Timestamp>(expectation: "an RFC 3339 time like 2026-11-21T10:00:00Z") {
        $0.string.flatMap(Timestamp.init)
    }.comparing { String($0.milliseconds) }
    static let day = Rule<Day>(expectation: "a date like 2026-11-21") { $0.string.flatMap { Day($0) } }
    private static let firstRealYear = 1971
    static let time = anyTime.refusingUnset { Day(of: $0).year < firstRealYear }
    /// A day in an instruction.
    static let realDay = day.refusingUnset { $0.year < firstRealYear }
    static let object = Rule<JSON.Object>(expectation: "an object", problemCode: { _ in .wrongType }) { $0.object }
    static let forecastDays = Rule.integer(1...60)
    /// A page cursor that is a positive number, or an empty string for the first page.
    static let numericCursor = Rule<String>(expectation: "the value of next from the previous page") {
        guard let text = $0.string, text.isEmpty || Int(text).map((1...Contract.maxPosition).contains) == true else {
            return nil
        }
        return text
    }
    /// A page cursor for a list that is not ordered by number, or an empty string for the first page.
    static let textCursor = Rule<String>(expectation: "the value of next from the previous page") {
        $0.string.flatMap { Text.fits($0, 0...200) ? $0 : nil }
    }
    static let amount = Rule.integer(Contract.amounts)
    static let total = Rule.integer(0...3 * Contract.amounts.upperBound)
    static let seats = Rule.integer(0...1_000_000)
    static let revision = Rule.integer(0...Int.max)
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
            problemCode: { $0.isText ? .notAllowed : .wrongType }
        ) {
            $0.string.flatMap(Value.init(rawValue:))
        }
    }
}
