import CarameloContract
import CarameloLanguages

/// Finds what words are about.
///
/// In its lists `tax~` stands for a noun with its plural, `pay*` and `pagar*` for a verb with its regular forms, and
/// `how_much` for a phrase. An entry without concepts is harmless.
enum Vocabulary {
    struct Entry {
        let concepts: Set<Concept>
        let language: Language
    }

    private static let maxPhraseLength = 4

    /// The entries as they are written, with the plurals. They take precedence over the forms of verbs.
    private static let listed = table { word, _ in
        let base = String(word.prefix { $0 != "~" && $0 != "*" })
        return word.hasSuffix("~")
            ? [base, base + ("aeiou".contains(base.suffix(1)) ? "s" : "es"), base + "s"] : [base]
    }
    private static let conjugated = table { word, language in
        word.hasSuffix("*") ? forms(of: String(word.dropLast()), language) : []
    }

    private static func table(_ forms: (String, Language) -> [String]) -> [String: Entry] {
        var table: [String: Entry] = [:]
        for (language, groups) in [(Language.english, english), (.spanish, spanish)] {
            for (concepts, words) in groups {
                for form in words.entries.flatMap({ forms($0, language) }) {
                    let known = table[form]?.concepts ?? []
                    table[form] = Entry(concepts: concepts.union(known), language: language)
                }
            }
        }
        return table
    }

    private static func forms(of verb: String, _ language: Language) -> [String] {
        if language == .english {
            let stem = verb.hasSuffix("e") ? String(verb.dropLast()) : verb
            return [verb + "s", stem + "ed", stem + "ing"]
        }
        let endings =
            verb.hasSuffix("ar")
            ? "o a as an e amos aron aste aba aban abamos ando ado ada ados adas ame"
            : "o e i es en emos imos io ieron iste ia ian iamos iendo ido ida idos idas"
        let afterInfinitive = "a an emos ia ian iamos me nos lo la se"
        return endings.entries.map { verb.dropLast(2) + $0 } + afterInfinitive.entries.map { verb + $0 }
    }

    /// The entry of a word. A function word is no form of a verb: `entre` is not from `entrar`.
    static func entry(of word: String) -> Entry? {
        listed[word] ?? (Language.allCases.contains { FunctionWords.has(word, in: $0) } ? nil : conjugated[word])
    }

    /// The longest phrase of several words with which `words` begin.
    static func phrase(at words: ArraySlice<Word>) -> (concepts: Set<Concept>, length: Int)? {
        for length in stride(from: min(maxPhraseLength, words.count), to: 1, by: -1) {
            let key = words.prefix(length).map(\.folded).joined(separator: "_")
            if let entry = listed[key] { return (entry.concepts, length) }
        }
        return nil
    }

    /// The concepts of a misspelled word: those of the similar words, if these all agree.
    /// - Returns: also whether that is only a guess. One replaced letter often turns a short word into another word,
    ///   unless both letters sound the same.
    static func concepts(near word: String) -> (concepts: Set<Concept>, isGuess: Bool) {
        guard word.utf8.count >= 5, !word.contains(where: \.isNumber) else { return ([], false) }
        let typed = word.utf8
        let similar = listed.filter { known, _ in
            guard typed.first == known.utf8.first else { return false }
            // A short word with another ending or one more letter is mostly another word: `plant`, `vuelta`.
            let hasSameShape = typed.last == known.utf8.last && typed.count <= known.utf8.count
            let isPlausible = typed.count > 6 || hasSameShape
            return isPlausible && Text.isNearly(word, known)
        }
        let meanings = Set(similar.values.map(\.concepts))
        func sounds(_ text: String) -> [Character] { text.replacing("c", with: "s").replacing("v", with: "b").sorted() }
        let isGuess = word.count <= 6 && similar.keys.contains { $0.count == word.count && sounds($0) != sounds(word) }
        return meanings.count == 1 ? (meanings.first ?? [], isGuess) : ([], false)
    }
}
