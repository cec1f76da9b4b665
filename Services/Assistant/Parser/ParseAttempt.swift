import CarameloContract

/// The topics that a question can have, in order of precedence. The first topic that matches the question and consumes
/// all its terms is used.
enum Topic: CaseIterable, Sendable {
    case customer, booking, flight, candyStock, fareAdvice, comments, recommendation, price, flights, forecast
    case destinations, statistics
}

/// An attempt to parse a question as one topic.
///
/// The topic's parser consumes each term that its request accounts for. The attempt succeeds only if no term remains,
/// so that no part of a question is silently ignored.
struct ParseAttempt: Sendable {
    let question: TokenizedQuestion
    let topic: Topic
    /// The terms that the request would ignore.
    private(set) var unconsumed: [Term]
    /// The request of this topic that is closest to the question, or nil if a required value such as an id is missing.
    private(set) var request: Request?
    /// Whether the question has words that indicate this topic.
    var matchesTopic = false

    /// The request, if the topic matches and all terms were consumed.
    var completeRequest: Request? { matchesTopic && unconsumed.isEmpty ? request : nil }

    init(_ question: TokenizedQuestion, as topic: Topic) {
        self.question = question
        self.topic = topic
        unconsumed = question.terms
        request =
            switch topic {
            case .customer: customer()
            case .booking: booking()
            case .flight: flight()
            case .candyStock: candyStock()
            case .fareAdvice: fareAdvice()
            case .comments: comments()
            case .recommendation: recommendation()
            case .price: price()
            case .flights: flights()
            case .forecast: forecast()
            case .destinations: destinations()
            case .statistics: statistics()
            }
        consume(limit: 1) { $0 == question.opening }
        putBack(question.terms.filter { $0.isGuess && !unconsumed.contains($0) })
    }

    /// Consumes and returns the terms that satisfy `test`.
    /// - Parameter limit: the maximum number of terms to consume.
    @discardableResult mutating func consume(limit: Int = .max, where test: (Term) -> Bool) -> [Term] {
        let indices = unconsumed.indices.filter { test(unconsumed[$0]) }.prefix(limit)
        let taken = indices.map { unconsumed[$0] }
        for index in indices.reversed() { unconsumed.remove(at: index) }
        return taken
    }

    /// Consumes the terms of these concepts, unless a preposition or a number modifies their meaning.
    /// - Parameter preposition: a modifying preposition that the topic accounts for, and that is therefore allowed.
    /// - Returns: whether any term was consumed.
    @discardableResult mutating func consume(_ concepts: Concept..., also preposition: Preposition? = nil) -> Bool {
        let taken = consume { term in
            var term = term
            if term.preposition == preposition { term.preposition = nil }
            return term.isUnmodified && !term.concepts.isDisjoint(with: concepts)
        }
        return !taken.isEmpty
    }

    /// Marks terms as unconsumed again, because the request turns out not to account for them.
    mutating func putBack(_ terms: [Term]) { unconsumed += terms }

    /// Consumes the destinations. A place after `from` is an origin, and is consumed only if `prepositions` allows it.
    mutating func consumePlaces(limit: Int = Request.maxQueries, also prepositions: Set<Preposition?> = []) -> [String]
    {
        consume(limit: limit) { $0.place != nil && Preposition.neutral.union(prepositions).contains($0.preposition) }
            .compactMap(\.place).distinct
    }

    /// Consumes the destinations and periods of a report, up to the number that ``Request/maxQueries`` queries can
    /// cover.
    mutating func consumeScope() -> Request.Scope {
        let today = question.today
        let isComparison = question.has(.comparison)
        // `a` is allowed before a period only in comparisons, because `ventas a septiembre` means the sales until
        // September.
        var prepositions: Set<Preposition?> =
            isComparison ? Preposition.neutral.union([.from, .with]) : [nil, .toward, .of, .within, .from]
        // `¿Cuántas reservas hay para diciembre?` names travel dates, but a report has only the dates of sales.
        if question.features.contains(.present), !question.isPast, !question.has(.revenue) {
            prepositions.remove(.toward)
        }
        // Further periods need a conjunction or a comparison, because `Monday last week` is not two periods.
        let first = unconsumed.first { $0.period != nil }
        let areSeveral = isComparison || question.has(.most, .least, .favourite)
        let terms = consume(limit: Request.maxQueries) { term in
            term.period?.elapsed(by: today) != nil && prepositions.contains(term.preposition)
                && (term == first || term.isJoined || areSeveral)
        }
        let periods = terms.compactMap { $0.period?.elapsed(by: today) }.distinct
        // `revenue from Cali` means the revenue of that destination, but `passengers from Cali` names an origin.
        let isMoney =
            question.has(.revenue, .tax) && !question.has(.flight, .travel, .ticket) && question.places.count == 1
        var others: Set<Preposition?> = isMoney ? [.from, .per] : []
        if isComparison || topic == .comments { others.insert(.with) }
        let places = consumePlaces(limit: Request.maxQueries / max(1, periods.count), also: others)
        // An unconsumed period is still used in the suggested question.
        let nearest = unconsumed.compactMap { $0.period?.elapsed(by: today) }.prefix(1)
        return Request.Scope(places: places, periods: periods.isEmpty ? Array(nearest) : periods)
    }
}

extension Array where Element: Equatable {
    /// The elements without duplicates, in the order of their first occurrence.
    var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
