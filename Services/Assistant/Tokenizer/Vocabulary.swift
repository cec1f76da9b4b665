import CarameloContract
import CarameloLanguages

/// Maps English and Spanish words and phrases to concepts.
///
/// In the word lists, `tax~` stands for a noun and its plural, `pay*` or `pagar*` for a verb and its regular forms, and
/// `how_much` for a phrase. An entry without concepts is ignored in a question.
enum Vocabulary {
    struct Entry {
        let concepts: Set<Concept>
        let language: Language
    }

    private static let maxPhraseLength = 4

    /// The listed words and their plurals. These entries take precedence over conjugated verbs.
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

    /// Looks up a word. A function word is never treated as a conjugated verb: `entre` is not a form of `entrar`.
    static func entry(of word: String) -> Entry? {
        listed[word] ?? (Language.allCases.contains { FunctionWords.has(word, in: $0) } ? nil : conjugated[word])
    }

    /// Returns the longest listed phrase of two or more words at the start of `words`.
    static func phrase(at words: ArraySlice<Word>) -> (concepts: Set<Concept>, length: Int)? {
        for length in stride(from: min(maxPhraseLength, words.count), to: 1, by: -1) {
            let key = words.prefix(length).map(\.folded).joined(separator: "_")
            if let entry = listed[key] { return (entry.concepts, length) }
        }
        return nil
    }

    /// Returns the concepts of a misspelled word, provided that all similar words have the same concepts.
    ///
    /// The result is only a guess for a short word with one replaced letter, because that is often a different word.
    /// Letters that sound the same are an exception.
    static func concepts(near word: String) -> (concepts: Set<Concept>, isGuess: Bool) {
        guard word.utf8.count >= 5, !word.contains(where: \.isNumber) else { return ([], false) }
        let typed = word.utf8
        let similar = listed.filter { known, _ in
            guard typed.first == known.utf8.first else { return false }
            // A short word with a different ending or an extra letter is usually a different word: `plant`, `vuelta`.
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
