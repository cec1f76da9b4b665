/// What a booking tells about a person. Passengers have no ids, so only a comparison of these values shows whether two
/// bookings may be for the same person.
package struct Person: Sendable {
    /// A name, or one of its words, in normal form.
    private struct Spelling {
        let letters: [Unicode.Scalar]
        /// The letters as a set of bits, which rules out most pairs without computing their distance.
        let letterSet: UInt64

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

    /// The name's letters in alphabetical order, as a key for indexes. All spellings of the name share it, but so do
    /// anagrams. Whoever ``mayBe(_:)`` this person has either this key or one of the ``adjacentAges``.
    package var normalName: [Unicode.Scalar] { name.letters.sorted() }
    package var adjacentAges: ClosedRange<Int> { age - 1...age + 1 }

    package init(name: String, age: Int, email: String) {
        let parts = name.unicodeScalars.split(whereSeparator: \.separatesWords)
        words = parts.map(\.normalLetters).filter { !$0.isEmpty }.map(Spelling.init)
        self.name = Spelling(words.isEmpty ? Array(name.unicodeScalars) : words.flatMap(\.letters))
        digits = self.name.letters.filter { "0" <= $0 && $0 <= "9" }
        self.age = age
        self.email = email.lowercased()
    }

    /// Whether both have the same name and age, regardless of their addresses.
    package func isSame(as other: Person) -> Bool { age == other.age && hasSameName(as: other) }

    /// Whether both may be one person whose data has been corrected.
    ///
    /// The name may be misspelled or incomplete if the ages differ by at most a year. The age may be wrong if the name
    /// and the address are the same, unless the ages are those of a parent and a child.
    package func mayBe(_ other: Person) -> Bool {
        if adjacentAges.contains(other.age) { return hasSimilarName(to: other) }
        let gap = abs(age - other.age)
        let hasSwappedDigits = age == other.age % 10 * 10 + other.age / 10
        return (gap < Self.generation || hasSwappedDigits) && email == other.email && hasSameName(as: other)
    }

    /// Whether the names differ only in the order of their words, in case, in accents and in punctuation.
    private func hasSameName(as other: Person) -> Bool {
        guard name.letters.count == other.name.letters.count, name.letterSet == other.name.letterSet else {
            return false
        }
        func sorted(_ words: [Spelling]) -> [[Unicode.Scalar]] {
            words.map(\.letters).sorted { $0.lexicographicallyPrecedes($1) }
        }
        if name.letters == other.name.letters { return true }
        return !words.isEmpty && sorted(joinedWords(asIn: other)) == sorted(other.joinedWords(asIn: self))
    }

    /// The words, of which neighbours are joined where the other name has them as one word, such as `de la Cruz` for
    /// `DELACRUZ`.
    private func joinedWords(asIn other: Person) -> [Spelling] {
        var joined = words
        for whole in other.words {
            let parts = words.count { $0.letterSet & ~whole.letterSet == 0 }
            guard parts > 1, !words.contains(where: { $0.letters == whole.letters }) else { continue }
            for start in joined.indices {
                var (end, rest) = (start, whole.letters[...])
                while end < joined.count, rest.starts(with: joined[end].letters) {
                    rest = rest.dropFirst(joined[end].letters.count)
                    end += 1
                }
                guard rest.isEmpty, end > start + 1 else { continue }
                joined.replaceSubrange(start..<end, with: [whole])
                break
            }
        }
        return joined
    }

    private func hasSimilarName(to other: Person) -> Bool {
        // Numbers tell placeholders apart, such as `Guest 1` and `Guest 2`.
        if !digits.isEmpty, !other.digits.isEmpty, digits != other.digits { return false }
        if name.differs(from: other.name, byAtMost: 1) { return true }
        if words.isEmpty || other.words.isEmpty { return false }
        let (own, others) = (joinedWords(asIn: other), other.joinedWords(asIn: self))
        let (fewer, more) = own.count <= others.count ? (own, others) : (others, own)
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

extension Unicode.Scalar {
    /// Whether the character is white space, punctuation or a symbol. An accent belongs to its word.
    fileprivate var separatesWords: Bool {
        if isASCII { return !("a"..."z" ~= self || "A"..."Z" ~= self || "0"..."9" ~= self) }
        switch properties.generalCategory {
        case .nonspacingMark, .spacingMark, .enclosingMark, .format: return false
        default: return !properties.isAlphabetic && properties.numericType == nil
        }
    }
}
