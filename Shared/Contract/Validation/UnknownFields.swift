/// Describes the members of a request, command or query that are none of its fields. A message with such a member has
/// no effect, because its sender has asked for something that would not be done.
enum UnknownFields {
    /// The maximum number of unknown members that are reported for one object.
    private static let maxNames = 20
    /// The number of code points to which a reported name is truncated.
    private static let maxNameLength = 64

    /// Whether a name belongs to publishers and their serializers, and never gets a meaning.
    static func isReserved(_ name: String) -> Bool {
        ["x_", "$", "@", "_"].contains { name.utf8.starts(with: $0.utf8) }
    }

    /// Returns a problem for each unknown member, which names the most similar field.
    static func problems(_ spellings: Spellings) -> [Problem] {
        spellings.unknown.prefix(maxNames).map { member in
            let name = reported(member)
            return Problem(field: name, problem: problem(with: name, among: spellings.fields), code: .notAllowed)
        }
    }

    private static func problem(with name: String, among fields: [String]) -> String {
        if DryRun.isName(name) { return DryRun.unsupported }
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
        let sharesWord = name.split(separator: "_").contains(where: field.split(separator: "_").contains)
        return Double(Text.editDistance(right, left)) / Double(max(left.count, right.count)) + (sharesWord ? 0 : 1)
    }

    /// A name as it is stored and sent: truncated, and without control characters, since PostgreSQL refuses U+0000.
    private static func reported(_ name: String) -> String {
        let scalars = name.unicodeScalars.prefix(maxNameLength).map { $0.value < 0x20 ? "\u{FFFD}" : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}
