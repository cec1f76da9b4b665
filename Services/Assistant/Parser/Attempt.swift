import CarameloContract

/// What questions can be about. The first topic that is meant and reads every term has the answer.
enum Topic: CaseIterable, Sendable {
    case customer, booking, flight, candyStock, fareAdvice, opinions, recommendation, price, flights, forecast
    case destinations, figures
}

/// A question, read as one topic. The topic takes each term that its answer accounts for.
struct Attempt: Sendable {
    let reading: Reading
    let topic: Topic
    /// The terms that the request would ignore.
    private(set) var unread: [Term]
    /// The nearest request of this topic; nil if it lacks something that it needs, such as an id.
    private(set) var request: Request?
    /// Whether the question has words that ask for this topic.
    var isMeant = false

    /// The request, if it is the whole question.
    var whole: Request? { isMeant && unread.isEmpty ? request : nil }

    init(_ reading: Reading, as topic: Topic) {
        self.reading = reading
        self.topic = topic
        unread = reading.terms
        request =
            switch topic {
            case .customer: customer()
            case .booking: booking()
            case .flight: flight()
            case .candyStock: candyStock()
            case .fareAdvice: fareAdvice()
            case .opinions: opinions()
            case .recommendation: recommendation()
            case .price: price()
            case .flights: flights()
            case .forecast: forecast()
            case .destinations: destinations()
            case .figures: figures()
            }
        take(limit: 1) { $0 == reading.opening }
        leave(reading.terms.filter { $0.isGuess && !unread.contains($0) })
    }

    /// Takes the terms that pass a test.
    /// - Parameter limit: the maximum number to take.
    @discardableResult mutating func take(limit: Int = .max, where test: (Term) -> Bool) -> [Term] {
        let indices = unread.indices.filter { test(unread[$0]) }.prefix(limit)
        let taken = indices.map { unread[$0] }
        for index in indices.reversed() { unread.remove(at: index) }
        return taken
    }

    /// Takes the terms of these concepts, unless a preposition or a number turns their meaning.
    /// - Parameter link: one such preposition that the topic accounts for.
    /// - Returns: whether there were any.
    @discardableResult mutating func take(_ concepts: Concept..., also link: Link? = nil) -> Bool {
        let taken = take { term in
            var term = term
            if term.link == link { term.link = nil }
            return term.isPlain && !term.concepts.isDisjoint(with: concepts)
        }
        return !taken.isEmpty
    }

    /// Gives terms back that turn out to have no place in the request.
    mutating func leave(_ terms: [Term]) { unread += terms }

    /// Takes the destinations. A place that somebody leaves from is none.
    mutating func takePlaces(limit: Int = Request.maxQueries, also links: Set<Link?> = []) -> [String] {
        take(limit: limit) { $0.place != nil && Link.plain.union(links).contains($0.link) }.compactMap(\.place).distinct
    }

    /// Takes the destinations and periods of a report, as many as its queries can cover.
    mutating func takeScope() -> Request.Scope {
        let today = reading.today
        let isComparison = reading.has(.comparison)
        // `ventas a septiembre` are those until September.
        var links: Set<Link?> = isComparison ? Link.plain.union([.from, .with]) : [nil, .toward, .of, .within, .from]
        // `¿Cuántas reservas hay para diciembre?` names the days of the journeys. A report has those of the sales.
        if reading.marks.contains(.present), !reading.isPast, !reading.has(.takings) { links.remove(.toward) }
        // `Monday last week` are not two periods.
        let first = unread.first { $0.period != nil }
        let areSeveral = isComparison || reading.has(.most, .least, .favourite)
        let terms = take(limit: Request.maxQueries) { term in
            term.period?.elapsed(by: today) != nil && links.contains(term.link)
                && (term == first || term.isJoined || areSeveral)
        }
        let periods = terms.compactMap { $0.period?.elapsed(by: today) }.distinct
        // `revenue from Cali` is that of the destination, `passengers from Cali` are not those to it.
        let isMoney =
            reading.has(.takings, .tax) && !reading.has(.flight, .travel, .ticket) && reading.places.count == 1
        var others: Set<Link?> = isMoney ? [.from, .per] : []
        if isComparison || topic == .opinions { others.insert(.with) }
        let places = takePlaces(limit: Request.maxQueries / max(1, periods.count), also: others)
        // A period that stays unread still belongs in the nearest question.
        let nearest = unread.compactMap { $0.period?.elapsed(by: today) }.prefix(1)
        return Request.Scope(places: places, periods: periods.isEmpty ? Array(nearest) : periods)
    }
}

extension Array where Element: Equatable {
    /// Each element once, in the order of their first occurrence.
    var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
