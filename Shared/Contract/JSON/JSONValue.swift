extension JSON {
    /// The type of a token. An `escapedString` contains a backslash, and is unescaped only when it is read.
    enum Kind { case null, `true`, `false`, number, string, escapedString, array, object }

    /// The byte range of a value in the JSON text. The range of a string excludes its quotes.
    struct Token {
        let kind: Kind
        let start: Int
        let end: Int

        var length: Int { end &- start }
    }

    /// One member of an object.
    struct Member {
        let name: Token
        let value: Token
    }

    /// A JSON object whose members are located, but decoded only on access. If a name occurs twice, the last member
    /// wins.
    package struct Object: Sendable {
        let bytes: [UInt8]
        let members: [Member]
        private let hasEscapedNames: Bool

        init(bytes: [UInt8], members: [Member]) {
            self.bytes = bytes
            self.members = members
            hasEscapedNames = members.contains { $0.name.kind == .escapedString }
        }

        /// Returns the value of the member with this name; nil if there is no such member. A JSON `null` is returned as
        /// a value.
        package subscript(name: String) -> Value? {
            var name = name
            let member = name.withUTF8 { hasEscapedNames ? last(unescapedAs: $0) : last(spelledAs: $0) }
            return member.map { Value(bytes: bytes, token: $0.value) }
        }

        /// The names of the members in the order of the text, including repeated names.
        package var names: [String] { members.compactMap { Value(bytes: bytes, token: $0.name).string } }

        /// Finds a member by comparing raw bytes. This runs for every field of every message, so it compares the
        /// lengths first.
        private func last(spelledAs name: UnsafeBufferPointer<UInt8>) -> Member? {
            bytes.withUnsafeBufferPointer { bytes in
                members.withUnsafeBufferPointer { members in
                    members.last { member in
                        member.name.length == name.count
                            && name.indices.allSatisfy { bytes[member.name.start &+ $0] == name[$0] }
                    }
                }
            }
        }

        private func last(unescapedAs name: UnsafeBufferPointer<UInt8>) -> Member? {
            members.last { Value(bytes: bytes, token: $0.name).string?.utf8.elementsEqual(name) == true }
        }
    }

    /// A JSON value of any type, which is decoded only on access.
    package struct Value: Sendable {
        private let bytes: [UInt8]
        private let token: Token

        init(bytes: [UInt8], token: Token) {
            self.bytes = bytes
            self.token = token
        }

        var kind: Kind { token.kind }

        /// The value's bytes in the JSON text. For a string, they exclude the quotes and keep the escapes.
        package var spelling: ArraySlice<UInt8> { bytes[token.start..<token.end] }

        /// Whether the value is an object or an array.
        package var isContainer: Bool { kind == .object || kind == .array }

        /// Whether the value is the JSON literal `null`.
        package var isNull: Bool { kind == .null }

        /// The value of `true` or `false`; nil for any other value.
        package var bool: Bool? {
            switch kind {
            case .true: true
            case .false: false
            default: nil
            }
        }

        /// The value of a string, with its escapes resolved; nil for any other value, and for a string with half of a
        /// surrogate pair.
        package var string: String? {
            switch kind {
            case .string: String(decoding: spelling, as: UTF8.self)
            case .escapedString: unescape(spelling)
            default: nil
            }
        }

        /// The value of a whole number in any notation (`9`, `9.0` or `0.9e1`); nil for any other value, and outside
        /// the range of `Int64`.
        package var integer: Int64? {
            guard kind == .number else { return nil }
            // This is the fast path for plain digits. Up to 18 digits cannot overflow.
            guard token.length <= 18 else { return number?.integer }
            var result: Int64 = 0
            for byte in spelling {
                guard UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte else { return number?.integer }
                result = result * 10 + Int64(byte - UInt8(ascii: "0"))
            }
            return result
        }

        /// The exact value of a number; nil for any other value.
        var number: JSONNumber? { kind == .number ? JSONNumber(spelling) : nil }

        /// The members of an object; nil for any other value.
        package var object: Object? {
            guard kind == .object else { return nil }
            var scanner = JSONScanner(bytes, at: token.start)
            return try? scanner.object()
        }

        /// The elements of an array; nil for any other value.
        package var array: [Value]? {
            guard kind == .array else { return nil }
            var scanner = JSONScanner(bytes, at: token.start)
            return try? scanner.array().map { Value(bytes: bytes, token: $0) }
        }

        /// Returns the value with its contents down to `depth` levels, in one pass. Descending with ``object`` and
        /// ``array`` would scan the nested contents again on each level.
        package func tree(depth: Int) -> Tree {
            var scanner = JSONScanner(bytes, at: token.start)
            guard isContainer, let tree = try? scanner.tree(depth: depth) else { return .value(self) }
            return tree
        }
    }

    /// A JSON value whose objects and arrays have been parsed down to a maximum depth.
    package indirect enum Tree: Sendable {
        /// A string, number or literal, or an object or array below the maximum depth.
        case value(Value)
        /// The members of an object, in their order.
        case object([(name: String, value: Tree)])
        /// The elements of an array.
        case array([Tree])
    }

    /// Resolves the escapes in a string's contents; nil if there is a lone surrogate.
    private static func unescape(_ bytes: ArraySlice<UInt8>) -> String? {
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        var rest = bytes
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "\\"), let escape = rest.popFirst() else {
                result.append(byte)
                continue
            }
            if let plain = unescaped(escape) {
                result.append(plain)
            } else {
                guard let scalar = scalar(&rest), let encoded = UTF8.encode(scalar) else { return nil }
                result.append(contentsOf: encoded)
            }
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// Decodes one `\u` escape, or the two escapes of a surrogate pair. `rest` begins after the first `u`.
    private static func scalar(_ rest: inout ArraySlice<UInt8>) -> Unicode.Scalar? {
        let first = codeUnit(&rest)
        guard UTF16.isLeadSurrogate(first) else { return Unicode.Scalar(first) }
        guard rest.starts(with: [UInt8(ascii: "\\"), UInt8(ascii: "u")]) else { return nil }
        rest.removeFirst(2)
        let second = codeUnit(&rest)
        guard UTF16.isTrailSurrogate(second) else { return nil }
        return Unicode.Scalar(0x1_0000 + (UInt32(first & 0x3FF) << 10 | UInt32(second & 0x3FF)))
    }

    private static func codeUnit(_ rest: inout ArraySlice<UInt8>) -> UInt16 {
        let unit = rest.prefix(4).reduce(UInt16(0)) { $0 << 4 | UInt16(hexadecimal($1) ?? 0) }
        rest = rest.dropFirst(4)
        return unit
    }

    /// The byte of a one-letter escape.
    static func unescaped(_ letter: UInt8) -> UInt8? {
        switch letter {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): letter
        case UInt8(ascii: "b"): 0x08
        case UInt8(ascii: "f"): 0x0C
        case UInt8(ascii: "n"): 0x0A
        case UInt8(ascii: "r"): 0x0D
        case UInt8(ascii: "t"): 0x09
        default: nil
        }
    }

    static func hexadecimal(_ digit: UInt8) -> UInt8? {
        switch digit {
        case UInt8(ascii: "0")...UInt8(ascii: "9"): digit - UInt8(ascii: "0")
        case UInt8(ascii: "a")...UInt8(ascii: "f"): digit - UInt8(ascii: "a") + 10
        case UInt8(ascii: "A")...UInt8(ascii: "F"): digit - UInt8(ascii: "A") + 10
        default: nil
        }
    }
}

/// The exact value of a JSON number, in the form ± 0.d₁d₂… × 10^exponent.
struct JSONNumber: Equatable {
    /// Never true for zero.
    let isNegative: Bool
    /// The decimal digits without leading and trailing zeros; empty for zero.
    let digits: [UInt8]
    /// The position of the decimal point, counted from before the first digit.
    var exponent: Int

    /// Parses `text`, which must be a valid JSON number.
    init(_ text: ArraySlice<UInt8>) {
        var digits: [UInt8] = []
        var point: Int?
        var writtenExponent = 0
        var isExponentNegative = false
        var rest = text
        let isNegative = rest.first == UInt8(ascii: "-")
        if isNegative { rest.removeFirst() }
        loop: while let byte = rest.popFirst() {
            switch byte {
            case UInt8(ascii: "."):
                point = digits.count
            case UInt8(ascii: "e"), UInt8(ascii: "E"):
                isExponentNegative = rest.first == UInt8(ascii: "-")
                for digit in rest where digit >= UInt8(ascii: "0") {
                    // Capping the exponent prevents an overflow. No representable number has an exponent near the cap.
                    writtenExponent = min(writtenExponent * 10 + Int(digit - UInt8(ascii: "0")), 1_000_000_000)
                }
                break loop
            default:
                digits.append(byte - UInt8(ascii: "0"))
            }
        }
        let leading = digits.prefix { $0 == 0 }.count
        let exponent = (point ?? digits.count) - leading + (isExponentNegative ? -writtenExponent : writtenExponent)
        digits.removeFirst(leading)
        while digits.last == 0 { digits.removeLast() }
        self.isNegative = isNegative && !digits.isEmpty
        self.digits = digits
        self.exponent = digits.isEmpty ? 0 : exponent
    }

    /// Whether the number has no fractional part.
    var isInteger: Bool { digits.count <= exponent }

    /// The number if it is an integer in the range of Int64.
    var integer: Int64? {
        if digits.isEmpty { return 0 }
        guard digits.count <= exponent, exponent <= 19 else { return nil }
        var result: Int64 = 0
        for position in 0..<exponent {
            let (tenfold, overflow) = result.multipliedReportingOverflow(by: 10)
            let digit = position < digits.count ? Int64(digits[position]) : 0
            // Accumulate a negative number downwards: Int64.min has no positive counterpart.
            let (sum, carry) = tenfold.addingReportingOverflow(isNegative ? -digit : digit)
            if overflow || carry { return nil }
            result = sum
        }
        return result
    }

    /// The canonical form, which is the same for all spellings of a number.
    var canonical: String {
        "\(isNegative ? "-" : "")0.\(digits.map(String.init).joined())e\(exponent)"
    }

    /// The nearest floating-point number.
    var double: Double { Double(canonical) ?? .nan }
}
