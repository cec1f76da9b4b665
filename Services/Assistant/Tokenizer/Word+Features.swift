extension Word {
    private static let pastAuxiliaries = Set(
        "did was were had been hubo habia fue fueron tuvo tuvimos tuvieron ha han hemos".entries)
    private static let irregularPast = Set(
        "flew flown went sold made took brought came gave bought hizo hicimos dimos obtuvimos".entries)
    private static let present = Set("are have has hay tenemos tiene tienen van llevamos booked".entries)
    private static let we = Set("we our us nos nuestro nuestra nuestros nuestras".entries)

    /// Whether the word is a verb in the past tense. Participles such as `included` and `scheduled` do not count.
    func isPastVerb(about concepts: Set<Concept>) -> Bool {
        let isEvent = !concepts.isDisjoint(with: [.making, .revenue, .travel, .departure, .cancelled, .refund])
        let isEnglishPast = isEvent && folded.hasSuffix("ed")
        let isSpanishSingular =
            !concepts.isEmpty && text.count > 3 && ["ó", "í", "é"].contains(text.lowercased().suffix(1))
        let isSpanishPlural = folded.hasSuffix("aron") || folded.hasSuffix("ieron")
        let isSpanishWeForm = concepts.contains(.imperative) && folded.hasSuffix("amos")
        return Self.irregularPast.contains(folded) || isEnglishPast || isSpanishSingular || isSpanishPlural
            || isSpanishWeForm
    }

    /// Whether the word is a Spanish verb in the future tense. The result is valid only for words in the vocabulary.
    var isFutureVerb: Bool { ["aremos", "eremos", "ará", "erá", "arán", "erán"].contains(where: text.hasSuffix) }

    /// Returns the grammatical features that this word gives its question.
    func features(about concepts: Set<Concept>) -> Set<TokenizedQuestion.Feature> {
        var features: Set<TokenizedQuestion.Feature> = []
        if Self.pastAuxiliaries.contains(folded) || isPastVerb(about: concepts) { features.insert(.past) }
        if ["fue", "fueron"].contains(folded) { features.insert(.wentOrWas) }
        if Self.present.contains(folded) { features.insert(.present) }
        if Self.we.contains(folded) || folded.hasSuffix("mos") { features.insert(.we) }
        return features
    }
}
