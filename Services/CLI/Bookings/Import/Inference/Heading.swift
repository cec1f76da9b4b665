/// A column heading, parsed into its terms and the unit of its values.
struct Heading: Sendable {
    let text: String
    /// The index of the column.
    let column: Int
    /// The terms outside brackets, without filler words and units.
    let terms: Set<Term>
    /// The terms inside brackets, without filler words and units.
    let remarks: Set<Term>
    let unit: ColumnUnit
    /// Whether the heading refers to someone or something other than the passenger, such as an agent or a buyer.
    var isAboutOthers: Bool { !terms.union(remarks).isDisjoint(with: [.other, .buyer]) }
    /// Whether the heading has an unknown word in the plural.
    let hasPlural: Bool
    /// The text before the first bracket, folded.
    let start: String

    init(_ text: String, at column: Int) {
        self.text = text
        self.column = column
        unit = ColumnUnit(text)
        let before = text.prefix { !"([{".contains($0) }
        start = String(before.isEmpty ? text[...] : before).folded
        var outside = ""
        var inside = ""
        var isInside = false
        for character in text {
            if "([{".contains(character) { isInside = true }
            if isInside { inside.append(character) } else { outside.append(character) }
            if ")]}".contains(character) { isInside = false }
        }
        hasPlural = outside.words.contains { $0.singular != $0 && Term.terms(of: $0) == [.unknown] }
        let isAllInside = outside.words.isEmpty
        terms = Self.terms(in: isAllInside ? inside : outside)
        remarks = isAllInside ? [] : Self.terms(in: inside)
    }

    private static func terms(in text: String) -> Set<Term> {
        let words = text.words.filter { $0.count <= 40 && !ColumnUnit.isUnit($0) }
        return Set(words.flatMap(Term.terms)).subtracting([.filler])
    }

    /// Whether the heading has any of the given terms.
    func has(_ candidates: Term...) -> Bool { candidates.contains(where: terms.contains) }

    /// Whether the heading has at least one `core` term, and no terms outside `core` and `besides`.
    func isAbout(_ core: Set<Term>, besides: Set<Term> = []) -> Bool {
        !terms.isDisjoint(with: core) && terms.isSubset(of: core.union(besides))
    }

    /// The heading for messages.
    var shown: String { text.isEmpty ? "column \(column + 1)" : text.shown }

    /// The form in which headings are compared with those of `--columns`.
    static func key(_ text: String) -> String { text.folded + (text.contains("%") ? "%" : "") }
}
