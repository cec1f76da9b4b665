/// Describes the members of a request, command or query that are none of its fields. A message with such a member has
/// no effect, because its sender has asked for something that would not be done.
enum UnknownFields {
    /// The maximum number of unknown members that are reported for one object.
    static let maxNames = 20
    /// The number of code points to which a reported name is truncated.
    private static let maxNameLength = 64
    /// The total length of one object's unknown names that are compared with the fields. A comparison takes time for
    /// each pair of letters, so a sender could otherwise occupy a service with long names.
    private static let maxComparedBytes = 100

    /// Follows the name of a member that contains the message.
    static let enveloping = "contains fields of the message: send them without an envelope"

    /// Whether a name belongs to publishers and their serializers, and never gets a meaning.
    static func isReserved(_ name: String) -> Bool {
        ["x_", "$", "@", "_"].contains { name.utf8.starts(with: $0.utf8) }
    }

    /// Returns a problem for each unknown member, which names the most similar field.
    static func problems(_ spellings: Spellings) -> [Problem] {
        if spellings.unknown.isEmpty { return [] }
        let envelope = spellings.envelope
        var budget = maxComparedBytes
        return spellings.unknown.prefix(maxNames).map { member in
            let name = reported(member)
            // Comparing a short name costs almost as much as comparing a name of 20 bytes.
            let cost = max(name.utf8.count, 20)
            var problem = "is not a known field"
            if DryRun.isName(name) {
                problem = DryRun.unsupported
            } else if member == envelope {
                problem = enveloping
            } else if cost <= budget {
                budget -= cost
                problem = comparison(of: name, with: spellings.fields)
            }
            // Serializers turn `x_order_id` into `xOrderId` or `X-Order-Id`.
            if Spellings.folded(name).first == UInt8(ascii: "x") {
                problem += "; the name of a field of your own must begin with exactly x_"
            }
            return Problem(field: name, problem: problem, code: .notAllowed)
        }
    }

    private static func comparison(of name: String, with fields: [String]) -> String {
        let candidates = fields.map { (field: $0, distance: distance(name, $0)) }
        guard let nearest = candidates.min(by: { $0.distance < $1.distance })?.field else {
            return "is not a known field; this message has no fields"
        }
        if Spellings.folded(name) == Spellings.folded(nearest) { return "is a second spelling of \(nearest)" }
        return "is not a known field; the nearest known field is \(nearest)"
    }

    /// The typos by which two names differ, for each letter of the longer name, plus 1 unless they share a word.
    private static func distance(_ name: String, _ field: String) -> Double {
        let (left, right) = (Spellings.folded(name), Spellings.folded(field))
        let words = field.utf8.split(separator: UInt8(ascii: "_"))
        let sharesWord = name.utf8.split(separator: UInt8(ascii: "_")).contains { word in
            words.contains { $0.elementsEqual(word) }
        }
        return Double(Text.editDistance(right, left)) / Double(max(left.count, right.count)) + (sharesWord ? 0 : 1)
    }

    /// A name as it is stored and sent: truncated, and without control characters, since PostgreSQL refuses U+0000.
    static func reported(_ name: String) -> String {
        let scalars = name.unicodeScalars.prefix(maxNameLength).map { $0.value < 0x20 ? "\u{FFFD}" : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}
