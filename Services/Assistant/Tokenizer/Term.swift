/// A part of a question that has a meaning, with what the small words before it say about it.
struct Term: Sendable, Equatable {
    enum Value: Sendable, Equatable {
        case place(String)
        case period(Period)
        case id(String)
        case email(String)
        /// A number that no noun follows.
        case number(Int)
    }

    /// As it was typed, with its number and a preposition that turns its meaning.
    var text = ""
    /// Nil for words of the vocabulary, and for unknown ones.
    var value: Value?
    var concepts: Set<Concept> = []
    var preposition: Preposition?
    /// The number before it; 1 after an indefinite article.
    var count: Int?
    /// Whether it follows `which` or `qué`: the asker wants these things, not their number.
    var isInterrogative = false
    /// Whether it follows `my` or `mi`.
    var isPossessive = false
    /// Whether `and`, `or` or a comma stands between it and the term before.
    var isJoined = false
    /// Whether its concepts are those of a similar word. That is enough for a suggestion, but not for an answer.
    var isGuess = false

    var isUnknown: Bool { value == nil && concepts.isEmpty }
    var isPlural: Bool { text.lowercased().hasSuffix("s") }
    var place: String? { if case .place(let name) = value { name } else { nil } }
    var period: Period? { if case .period(let period) = value { period } else { nil } }
    var id: String? { if case .id(let id) = value { id } else { nil } }
    var email: String? { if case .email(let address) = value { address } else { nil } }
    var number: Int? { if case .number(let number) = value { number } else { nil } }

    func isAbout(_ wanted: Concept...) -> Bool { !concepts.isDisjoint(with: wanted) }

    /// Whether nothing before it turns its meaning, and it is no order.
    var isUnmodified: Bool { Preposition.neutral.contains(preposition) && count ?? 1 == 1 && !isAbout(.imperative) }
}

extension [Term] {
    func has(_ wanted: Concept...) -> Bool { contains { !$0.concepts.isDisjoint(with: wanted) } }
}
