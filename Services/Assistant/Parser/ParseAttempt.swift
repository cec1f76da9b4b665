import CarameloContract

/// What questions can be about. The first topic that is meant and reads every term has the answer.
enum Topic: CaseIterable, Sendable {
    case customer, booking, flight, candyStock, fareAdvice, comments, recommendation, price, flights, forecast
    case destinations, statistics
}

/// A question, read as one topic. The topic takes each term that its answer accounts for.
struct ParseAttempt: Sendable {
    let question: TokenizedQuestion
    let topic: Topic
    /// The terms that the request would ignore.
    private(set) var unconsumed: [Term]
    /// The nearest request of this topic; nil if it lacks something that it needs, such as an id.
    private(set) var request: Request?
    /// Whether the question has words that ask for this topic.
    var matchesTopic = false

    /// The request, if it is the whole question.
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

    /// Takes the terms that pass a test.
    /// - Parameter limit: the maximum number to take.
    @discardableResult mutating func consume(limit: Int = .max, where test: (Term) -> Bool) -> [Term] {
        let indices = unconsumed.indices.filter { test(unconsumed[$0]) }.prefix(limit)
        let taken = indices.map { unconsumed[$0] }
        for index in indices.reversed() { unconsumed.remove(at: index) }
        return taken
    }

    /// Takes the terms of these concepts, unless a preposition or a number turns their meaning.
    /// - Parameter link: one such preposition that the topic accounts for.
    /// - Returns: whether there were any.
    @discardableResult mutating func consume(_ concepts: Concept..., also preposition: Preposition? = nil) -> Bool {
        let taken = consume { term in
            var term = term
            if term.preposition == preposition { term.preposition = nil }
            return term.isUnmodified && !term.concepts.isDisjoint(with: concepts)
        }
        return !taken.isEmpty
    }

    /// Gives terms back that turn out to have no place in the request.
    mutating func putBack(_ terms: [Term]) { unconsumed += terms }

    /// Takes the destinations. A place that somebody leaves from is none.
    mutating func consumePlaces(limit: Int = Request.maxQueries, also prepositions: Set<Preposition?> = []) -> [String]
    {
        consume(limit: limit) { $0.place != nil && Preposition.neutral.union(prepositions).contains($0.preposition) }
            .compactMap(\.place).distinct
    }

    /// Takes the destinations and periods of a report, as many as its queries can cover.
    mutating func consumeScope() -> Request.Scope {
        let today = question.today
        let isComparison = question.has(.comparison)
        // `ventas a septiembre` are those until September.
        var prepositions: Set<Preposition?> =
            isComparison ? Preposition.neutral.union([.from, .with]) : [nil, .toward, .of, .within, .from]
        // `¿Cuántas reservas hay para diciembre?` names the days of the journeys. A report has those of the sales.
        if question.features.contains(.present), !question.isPast, !question.has(.revenue) {
            prepositions.remove(.toward)
        }
        // `Monday last week` are not two periods.
        let first = unconsumed.first { $0.period != nil }
        let areSeveral = isComparison || question.has(.most, .least, .favourite)
        let terms = consume(limit: Request.maxQueries) { term in
            term.period?.elapsed(by: today) != nil && prepositions.contains(term.preposition)
                && (term == first || term.isJoined || areSeveral)
        }
        let periods = terms.compactMap { $0.period?.elapsed(by: today) }.distinct
        // `revenue from Cali` is that of the destination, `passengers from Cali` are not those to it.
        let isMoney =
            question.has(.revenue, .tax) && !question.has(.flight, .travel, .ticket) && question.places.count == 1
        var others: Set<Preposition?> = isMoney ? [.from, .per] : []
        if isComparison || topic == .comments { others.insert(.with) }
        let places = consumePlaces(limit: Request.maxQueries / max(1, periods.count), also: others)
        // A period that stays unread still belongs in the nearest question.
        let nearest = unconsumed.compactMap { $0.period?.elapsed(by: today) }.prefix(1)
        return Request.Scope(places: places, periods: periods.isEmpty ? Array(nearest) : periods)
    }
}

extension Array where Element: Equatable {
    /// Each element once, in the order of their first occurrence.
    var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
