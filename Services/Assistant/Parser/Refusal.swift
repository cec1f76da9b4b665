import CarameloContract
import CarameloLanguages

/// The reply to a question that is not understood: an explanation that names a better source if there is one, and
/// similar questions that can be answered.
struct Refusal: Sendable {
    private static let maxSuggestions = 3

    let detail: String
    let suggestions: [String]

    /// - Parameters:
    ///   - destinations: the registered destinations.
    ///   - topic: the topic that a model has chosen. Its suggestion comes first.
    init(
        _ interpretation: Interpretation, destinations: [String], currency: Currency, wording: Wording,
        topic: Topic? = nil
    ) {
        let names = interpretation.unresolvedWords.prefix(8).map { "“\($0.prefix(40))”" }.joined(separator: ", ")
        let reason =
            names.isEmpty
            ? wording.localized("I can't answer that", "No puedo responder eso")
            : wording.localized("I can't answer that with \(names)", "No puedo responder eso con \(names)")
        let referral = Referral(interpretation.question).map { " " + $0.sentence(wording) } ?? ""
        detail = reason + wording.localized(", and I change nothing.", ", y no cambio nada.") + referral

        let nearest = interpretation.nearest
        let chosen = nearest.filter { $0.topic == topic }
        let related = nearest.filter { $0.matchesTopic || $0.consumesSubject }
        let commonRequests = Self.commonRequests(interpretation, destinations)
        let places = Places(destinations)
        // Suggest only questions that parse back to the same request. A name in a sentence could be parsed as something
        // else.
        let questions = ((chosen + related).compactMap(\.request) + commonRequests).distinct.lazy.compactMap {
            request in
            let question = wording.question(request)
            let reparsed = Interpretation([question], places: places, currency: currency, today: wording.today)
            return reparsed.request == request ? question : nil
        }
        suggestions = Array(Array(questions).prefix(Self.maxSuggestions))
    }

    /// Returns commonly asked requests, with the places and periods of the user's question.
    private static func commonRequests(_ interpretation: Interpretation, _ destinations: [String]) -> [Request] {
        let question = interpretation.question
        func nearest(_ topics: Topic...) -> [Request] {
            topics.compactMap { topic in interpretation.attempts.first { $0.topic == topic }?.request }
        }
        let records = nearest(.customer, .booking, .flight)
        let isAhead = question.terms.contains { $0.period != nil && $0.period?.elapsed(by: question.today) == nil }
        if isAhead { return records + nearest(.flights, .price, .forecast, .destinations) }
        if question.hasPeriod || question.isPast {
            return records + nearest(.statistics, .flights, .price, .destinations)
        }
        if !question.places.isEmpty { return records + nearest(.price, .flights, .statistics) }
        if question.has(.revenue, .selling, .booking, .pet) { return records + nearest(.statistics, .destinations) }
        let lastWeek = Request.Scope(periods: [question.today.advanced(by: -7).wholeWeek])
        return records + [.destinations(.names)] + destinations.prefix(1).map { .price(Request.Price(places: [$0])) }
            + [.statistics(Request.Statistics(measures: [.bookings], scope: lastWeek))]
    }
}

extension ParseAttempt {
    /// Whether the attempt has consumed a term that names the subject of the question.
    fileprivate var consumesSubject: Bool {
        let subjects: Set<Concept> = [
            .price, .tax, .pet, .promotion, .flight, .ticket, .seats, .destinations, .people, .children, .customers,
            .booking, .cancelled, .refund, .rejected, .points, .candies, .revenue, .selling, .opinion,
        ]
        func count(_ terms: [Term]) -> Int { terms.count { !$0.concepts.isDisjoint(with: subjects) } }
        // These topics make poor suggestions unless the question asks for them.
        let isUnrelated =
            [.fareAdvice, .recommendation, .forecast].contains(topic) || (topic == .comments && !question.has(.opinion))
            || (topic == .candyStock && !question.has(.candies))
        let losesPlace = topic == .destinations && !question.places.isEmpty
        return !isUnrelated && !losesPlace && count(unconsumed) < count(question.terms)
    }
}
