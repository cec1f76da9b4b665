import CarameloContract

/// A question as a row of terms. Only words that mean nothing by themselves are missing from it.
struct TokenizedQuestion: Sendable {
    /// What the forms of verbs and pronouns say about the whole question.
    enum Feature: Sendable {
        case past
        /// `there are`, `tenemos`: it is about what exists, not about what is expected.
        case present
        /// `fue` and `fueron` mean `went` before a destination, and `was` or `were` elsewhere.
        case wentOrWas
        /// It is the business that asks: `we`, `vendimos`.
        case we
        /// It goes on from the question before: `¿y sin mascota?`
        case followUp
    }

    var terms: [Term] = []
    var features: Set<Feature> = []
    let today: Day

    var places: [String] { terms.compactMap(\.place) }
    var hasPeriod: Bool { terms.contains { $0.period != nil } }
    var isPast: Bool { features.contains(.past) }
    /// `I need` only introduces a question, except in `I need a refund` and `I need candies`.
    var opening: Term? {
        guard terms.count > 1, terms[0].isUnmodified, !terms[1].isAbout(.candies),
            terms[1].count == nil || terms[1].isAbout(.summary, .list, .expectation)
        else { return nil }
        return ["need", "necesit"].contains(where: terms[0].text.lowercased().hasPrefix) ? terms[0] : nil
    }

    func has(_ wanted: Concept...) -> Bool { terms.contains { !$0.concepts.isDisjoint(with: wanted) } }
}

extension TokenizedQuestion {
    init(_ question: String, places: Places, currency: Currency, today: Day) {
        var scanner = TermScanner(question, places: places, currency: currency, today: today)
        scanner.scan()
        self.init(terms: scanner.terms, features: scanner.features, today: today)
        // `How many did we book` is no order.
        if has(.number, .most), isPast {
            for index in terms.indices { terms[index].concepts.remove(.imperative) }
        }
        // `the lowest fare` and `cuesta menos` mean `cheapest`.
        for index in terms.indices where !isPast {
            guard [Term](terms[max(0, index - 1)...].prefix(3)).has(.price) else { continue }
            if terms[index].concepts == [.least] { terms[index].concepts = [.cheapest] }
            if terms[index].concepts == [.most], !has(.cheapest) { terms[index].concepts = [.mostExpensive] }
        }
        // `los menores` are children, `menores ventas` are not.
        for index in terms.indices.dropLast() where terms[index].text.lowercased().hasSuffix("menores") {
            let noun = terms[index + 1]
            if noun.preposition == nil, !noun.isJoined, noun.isAbout(.revenue) { terms[index].concepts = [.least] }
        }
        markOrigins()
    }

    /// `vuelos de Cali` and `Cali – Leticia` begin in Cali, although no word says `from`.
    private mutating func markOrigins() {
        for index in terms.indices
        where terms[index].place != nil && Preposition.neutral.contains(terms[index].preposition) {
            let before = index > 0 ? terms[index - 1] : Term()
            let after = index + 1 < terms.count ? terms[index + 1] : Term()
            let preposition = terms[index].preposition
            let followsJourney = preposition == .of && before.isAbout(.flight, .ticket, .travel, .departure)
            let followsLeaving = preposition == nil && before.concepts == [.departure]
            let leadsOn =
                (preposition == .of || preposition == nil) && after.place != nil && !after.isJoined && !has(.comparison)
                && [nil, .to, .toward].contains(after.preposition)
            guard followsJourney || followsLeaving || leadsOn else { continue }
            terms[index].preposition = .from
            if preposition == .of { terms[index].text = "de " + terms[index].text }
        }
    }
}
