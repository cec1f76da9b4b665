import CarameloContract

/// The result of parsing the last question of a conversation with the rules, once for each topic.
struct Interpretation: Sendable {
    /// A question with more terms than this is never treated as a follow-up.
    private static let maxFollowUpTerms = 12

    let question: TokenizedQuestion
    /// One attempt for each topic, in the order of `Topic.allCases`.
    let attempts: [ParseAttempt]

    /// The request of the first successful attempt, or nil if the question is not understood.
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
            // A message without terms, such as `Thank you`, does not reset the conversation's context.
            if !last.question.terms.isEmpty { earlier = last }
            last = Interpretation(TokenizedQuestion(question, places: places, currency: currency, today: today))
            if let earlier, 1...Self.maxFollowUpTerms ~= last.question.terms.count { last = last.following(earlier) }
        }
        self = last
    }

    /// Returns the request for a topic that the model has chosen. The question needs no words that indicate the topic,
    /// but the attempt must still have consumed every term.
    func request(as topic: Topic) -> Request? {
        attempts.first { $0.topic == topic && $0.unconsumed.isEmpty && !question.terms.isEmpty }?.request
    }

    /// The attempts that have a request, closest to the question first.
    var nearest: [ParseAttempt] {
        attempts.filter { $0.request != nil }.enumerated().sorted { left, right in
            (left.element.distance, left.offset) < (right.element.distance, right.offset)
        }.map(\.element)
    }

    /// The words that prevent an answer, which a refusal quotes.
    var unresolvedWords: [String] {
        let unknown = question.terms.filter(\.isUnknown)
        let nearest = nearest
        // If no term is unknown or unconsumed, the combination of terms is the problem, so name them all.
        let candidates = [
            nearest.first(where: \.matchesTopic)?.unconsumed, unknown, nearest.first?.unconsumed, question.terms,
        ]
        return candidates.compactMap(\.self).first { !$0.isEmpty }?.map(\.text).distinct ?? []
    }
}

extension ParseAttempt {
    /// The distance between the request and the question: a weighted count of the unconsumed terms, plus a penalty if
    /// the topic does not match.
    fileprivate var distance: Int {
        func weight(_ term: Term) -> Int {
            if term.isAbout(.amount, .price, .will, .expectation) || term.id != nil || term.email != nil { return 4 }
            return term.value != nil ? 3 : term.isUnknown ? 0 : 2
        }
        return unconsumed.map(weight).reduce(matchesTopic ? 0 : 4, +)
    }
}
