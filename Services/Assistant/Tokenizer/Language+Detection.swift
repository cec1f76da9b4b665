import CarameloLanguages

extension Language {
    /// Detects the language of the latest question that has more words of one language than of the other. The default
    /// is Spanish.
    static func of(_ questions: [String]) -> Language {
        for question in questions.reversed() {
            let words = Word.of(question).map(\.folded)
            let english = words.count(where: Language.english.has)
            let spanish = words.count(where: Language.spanish.has) + (question.contains("¿") ? 2 : 0)
            if english != spanish { return english > spanish ? .english : .spanish }
        }
        return .spanish
    }

    private func has(_ word: String) -> Bool {
        let days = self == .spanish ? ["ayer", "hoy", "manana", "pasado"] : ["yesterday", "today", "tomorrow", "last"]
        return FunctionWords.has(word, in: self) || Vocabulary.entry(of: word)?.language == self || days.contains(word)
            || LocalizedFormatter.monthNumbers[word].map {
                LocalizedFormatter(language: self).name(ofMonth: $0).lowercased()
            } == word
    }
}
