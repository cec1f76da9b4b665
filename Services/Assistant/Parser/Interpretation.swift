import CarameloContract

/// What the rules make of the last question of a conversation.
struct Interpretation: Sendable {
    /// The most terms of a question that can go on from another.
    private static let maxFollowUpTerms = 12

    let question: TokenizedQuestion
    /// One for each topic, in the topics' order.
    let attempts: [ParseAttempt]

    /// Nil if the question is not understood.
    var request: Request? { attempts.lazy.compactMap(\.completeRequest).first }

    init(_ question: TokenizedQuestion) {
        self.question = question
        attempts = Topic.allCases.map { ParseAttempt(question, as: $0) }
    }

    /// - Parameter questions: oldest first.
    init(_ questions: [String], places: Places, currency: Currency, today: Day) {
        var last = Interpretation(TokenizedQuestion(today: today))
        var earlier: Interpretation?
        for question in questions {
            // `Thank you` doesn't end a conversation's subject.
            if !last.question.terms.isEmpty { earlier = last }
            last = Interpretation(TokenizedQuestion(question, places: places, currency: currency, today: today))
            if let earlier, 1...Self.maxFollowUpTerms ~= last.question.terms.count { last = last.following(earlier) }
        }
        self = last
    }

    /// The request of a topic that a model has chosen, where the rules find none. It must still read every term.
    func request(as topic: Topic) -> Request? {
        attempts.first { $0.topic == topic && $0.unconsumed.isEmpty && !question.terms.isEmpty }?.request
    }

    /// The attempts that have a request, the nearest first.
    var nearest: [ParseAttempt] {
        attempts.filter { $0.request != nil }.enumerated().sorted { left, right in
            (left.element.distance, left.offset) < (right.element.distance, right.offset)
        }.map(\.element)
    }

    /// The words that stand in the way of an answer.
    var unresolvedWords: [String] {
        let unknown = question.terms.filter(\.isUnknown)
        let nearest = nearest
        // If nothing is left over, the known words don't make a question together.
        let candidates = [
            nearest.first(where: \.matchesTopic)?.unconsumed, unknown, nearest.first?.unconsumed, question.terms,
        ]
        return candidates.compactMap(\.self).first { !$0.isEmpty }?.map(\.text).distinct ?? []
    }
}

extension ParseAttempt {
    /// How far the request is from the question: mostly, how many of its terms it leaves out.
    fileprivate var distance: Int {
        func weight(_ term: Term) -> Int {
            if term.isAbout(.amount, .price, .will, .expectation) || term.id != nil || term.email != nil { return 4 }
            return term.value != nil ? 3 : term.isUnknown ? 0 : 2
        }
        return unconsumed.map(weight).reduce(matchesTopic ? 0 : 4, +)
    }
}
