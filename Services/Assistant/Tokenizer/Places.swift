import CarameloContract

/// Finds the registered destinations in a question.
struct Places {
    /// The destinations with their normalized words, longest name first.
    private let known: [(name: String, words: [String])]

    init(_ registered: [String]) {
        known = registered.map { name in (name: name, words: Word.of(name).map(\.folded)) }
            .filter { !$0.words.isEmpty }.sorted { $0.words.count > $1.words.count }
    }

    /// Returns the destination at the start of `words`, and its number of words. Misspellings are tolerated, but only
    /// in words that are not in the vocabulary.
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
