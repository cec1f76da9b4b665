/// What a booking tells about a person. Passengers have no ids, so only a comparison of these values shows whether two
/// bookings may be for the same person.
package struct Person: Sendable {
    /// A name, or one of its words, in normal form.
    private struct Spelling {
        let letters: [Unicode.Scalar]
        /// The letters as a set of bits, which rules out most pairs without computing their distance.
        private let letterSet: UInt64

        init(_ letters: [Unicode.Scalar]) {
            self.letters = letters
            letterSet = letters.reduce(0) { $0 | 1 << UInt64($1.value % 64) }
        }

        func differs(from other: Spelling, byAtMost typos: Int) -> Bool {
            abs(letters.count - other.letters.count) <= typos
                && (letterSet ^ other.letterSet).nonzeroBitCount <= 2 * typos
                && Text.editDistance(letters, other.letters) <= typos
        }

        /// Whether two words are equal except for typos, or one is the initial of the other.
        func mayBe(word other: Spelling) -> Bool {
            let length = min(letters.count, other.letters.count)
            if length == 1 { return letters[0] == other.letters[0] }
            return differs(from: other, byAtMost: length >= 9 ? 2 : length >= 3 ? 1 : 0)
        }
    }

    /// A parent and a child of the same name are at least this many years apart.
    private static let generation = 15

    private let name: Spelling
    private let words: [Spelling]
    private let digits: [Unicode.Scalar]
    package let age: Int
    /// The address in lower case.
    package let email: String

    /// Whoever ``mayBe(_:)`` this person has either this name or one of the ``adjacentAges``.
    package var normalName: [Unicode.Scalar] { name.letters }
    package var adjacentAges: ClosedRange<Int> { age - 1...age + 1 }

    package init(name: String, age: Int, email: String) {
        let parts = name.unicodeScalars.split { $0 == " " || $0 == "-" || !$0.isASCII && $0.properties.isWhitespace }
        words = parts.map(\.normalLetters).filter { !$0.isEmpty }.map(Spelling.init)
        self.name = Spelling(words.isEmpty ? Array(name.unicodeScalars) : words.flatMap(\.letters))
        digits = self.name.letters.filter { "0" <= $0 && $0 <= "9" }
        self.age = age
        self.email = email.lowercased()
    }

    /// Whether both have the same name and age, regardless of their addresses.
    package func isSame(as other: Person) -> Bool { age == other.age && name.letters == other.name.letters }

    /// Whether both may be one person whose data has been corrected.
    ///
    /// The name may be misspelled or incomplete if the ages differ by at most a year. The age may be wrong if the name
    /// and the address are the same, unless the ages are those of a parent and a child.
    package func mayBe(_ other: Person) -> Bool {
        if adjacentAges.contains(other.age) { return hasSimilarName(to: other) }
        let gap = abs(age - other.age)
        let hasSwappedDigits = age == other.age % 10 * 10 + other.age / 10
        return (gap < Self.generation || hasSwappedDigits) && name.letters == other.name.letters && email == other.email
    }

    private func hasSimilarName(to other: Person) -> Bool {
        // Numbers tell placeholders apart, such as `Guest 1` and `Guest 2`.
        if !digits.isEmpty, !other.digits.isEmpty, digits != other.digits { return false }
        if name.differs(from: other.name, byAtMost: 1) { return true }
        if words.isEmpty || other.words.isEmpty { return false }
        let (fewer, more) = words.count <= other.words.count ? (words, other.words) : (other.words, words)
        var used: [Int] = []
        for word in fewer {
            let unused = more.indices.lazy.filter { [used] in !used.contains($0) }
            let equal = unused.first { more[$0].letters == word.letters }
            guard let match = equal ?? unused.first(where: { more[$0].mayBe(word: word) }) else { return false }
            used.append(match)
        }
        return true
    }
}
