import CarameloContract

/// Finds the registered destinations in a question.
struct Places {
    /// The longest names first.
    private let known: [(name: String, words: [String])]

    init(_ registered: [String]) {
        known = registered.map { name in (name: name, words: Word.of(name).map(\.folded)) }
            .filter { !$0.words.isEmpty }.sorted { $0.words.count > $1.words.count }
    }

    /// The destination with which `words` begin. Only an unknown word is taken for a misspelled name.
    func place(at words: ArraySlice<Word>) -> (name: String, length: Int)? {
        let exact = known.first { words.prefix($0.words.count).map(\.folded) == $0.words }
        let found =
            exact
            ?? known.first { place in
                words.count >= place.words.count && zip(words, place.words).allSatisfy(Self.isNearly)
            }
        return found.map { ($0.name, $0.words.count) }
    }

    private static func isNearly(_ word: Word, _ name: String) -> Bool {
        if word.folded == name { return true }
        return word.folded.first == name.first && Text.isNearly(word.folded, name)
            && Vocabulary.entry(of: word.folded) == nil
    }
}
