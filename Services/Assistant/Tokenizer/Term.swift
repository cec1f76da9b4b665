/// A token of a question: a meaningful word or phrase, together with the preposition, number and other function words
/// that precede it.
struct Term: Sendable, Equatable {
    enum Value: Sendable, Equatable {
        case place(String)
        case period(Period)
        case id(String)
        case email(String)
        /// A number that no noun follows.
        case number(Int)
    }

    /// The term as it was typed, including its number and any modifying preposition.
    var text = ""
    /// The literal value, or nil for vocabulary words and unknown words.
    var value: Value?
    var concepts: Set<Concept> = []
    var preposition: Preposition?
    /// The number before the term, or 1 after an indefinite article.
    var count: Int?
    /// Whether the term follows `which` or `qué`, so that the user wants the items instead of their number.
    var isInterrogative = false
    /// Whether the term follows `my` or `mi`.
    var isPossessive = false
    /// Whether `and`, `or` or a comma separates the term from the previous term.
    var isJoined = false
    /// Whether the concepts were guessed from a similar word. A guess is enough for a suggestion, but not for an
    /// answer.
    var isGuess = false

    var isUnknown: Bool { value == nil && concepts.isEmpty }
    var isPlural: Bool { text.lowercased().hasSuffix("s") }
    var place: String? { if case .place(let name) = value { name } else { nil } }
    var period: Period? { if case .period(let period) = value { period } else { nil } }
    var id: String? { if case .id(let id) = value { id } else { nil } }
    var email: String? { if case .email(let address) = value { address } else { nil } }
    var number: Int? { if case .number(let number) = value { number } else { nil } }

    func isAbout(_ wanted: Concept...) -> Bool { !concepts.isDisjoint(with: wanted) }

    /// Whether the term has no modifying preposition, has no number other than 1, and is not an imperative.
    var isUnmodified: Bool { Preposition.neutral.contains(preposition) && count ?? 1 == 1 && !isAbout(.imperative) }
}

extension [Term] {
    func has(_ wanted: Concept...) -> Bool { contains { !$0.concepts.isDisjoint(with: wanted) } }
}
