extension Word {
    private static let pastAuxiliaries = Set(
        "did was were had been hubo habia fue fueron tuvo tuvimos tuvieron ha han hemos".entries)
    private static let irregularPast = Set(
        "flew flown went sold made took brought came gave bought hizo hicimos dimos obtuvimos".entries)
    private static let present = Set("are have has hay tenemos tiene tienen van llevamos booked".entries)
    private static let we = Set("we our us nos nuestro nuestra nuestros nuestras".entries)

    /// Whether it is a verb in the past tense. Participles such as `included` and `scheduled` are not.
    func isPastVerb(about concepts: Set<Concept>) -> Bool {
        let isEvent = !concepts.isDisjoint(with: [.making, .takings, .travel, .departure, .cancelled, .refund])
        return Self.irregularPast.contains(folded) || isEvent && folded.hasSuffix("ed")
            || !concepts.isEmpty && text.count > 3 && ["ó", "í", "é"].contains(text.lowercased().suffix(1))
            || folded.hasSuffix("aron")
            || folded.hasSuffix("ieron")
            || concepts.contains(.order) && folded.hasSuffix("amos")
    }

    /// Whether it is a Spanish verb in the future tense, given that it is in the vocabulary.
    var isFutureVerb: Bool { ["aremos", "eremos", "ará", "erá", "arán", "erán"].contains(where: text.hasSuffix) }

    /// What the word's form says about its question.
    func marks(about concepts: Set<Concept>) -> Set<Reading.Mark> {
        var marks: Set<Reading.Mark> = []
        if Self.pastAuxiliaries.contains(folded) || isPastVerb(about: concepts) { marks.insert(.past) }
        if ["fue", "fueron"].contains(folded) { marks.insert(.wentOrWas) }
        if Self.present.contains(folded) { marks.insert(.present) }
        if Self.we.contains(folded) || folded.hasSuffix("mos") { marks.insert(.we) }
        return marks
    }
}
