import CarameloContract

/// A question as a sequence of terms. Only words that carry no meaning by themselves are omitted.
struct TokenizedQuestion: Sendable {
    /// A grammatical property of the whole question, derived from its verbs and pronouns.
    enum Feature: Sendable {
        case past
        /// The question is about existing facts instead of expectations: `there are`, `tenemos`.
        case present
        /// `fue` and `fueron` mean `went` before a destination, and `was` or `were` elsewhere.
        case wentOrWas
        /// The user speaks for the airline: `we`, `vendimos`.
        case we
        /// The question continues the previous question: `¿y sin mascota?`
        case followUp
    }

    var terms: [Term] = []
    var features: Set<Feature> = []
    let today: Day

    var places: [String] { terms.compactMap(\.place) }
    var hasPeriod: Bool { terms.contains { $0.period != nil } }
    var isPast: Bool { features.contains(.past) }
    /// The term for an introductory `I need`, which can be ignored. The phrase is not introductory in `I need a refund`
    /// or `I need candies`.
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
        // In `How many did we book`, the verb is not an imperative.
        if has(.number, .most), isPast {
            for index in terms.indices { terms[index].concepts.remove(.imperative) }
        }
        // `the lowest fare` and `cuesta menos` mean `cheapest`.
        for index in terms.indices where !isPast {
            guard [Term](terms[max(0, index - 1)...].prefix(3)).has(.price) else { continue }
            if terms[index].concepts == [.least] { terms[index].concepts = [.cheapest] }
            if terms[index].concepts == [.most], !has(.cheapest) { terms[index].concepts = [.mostExpensive] }
        }
        // `los menores` means children, but `menores ventas` means the lowest sales.
        for index in terms.indices.dropLast() where terms[index].text.lowercased().hasSuffix("menores") {
            let noun = terms[index + 1]
            if noun.preposition == nil, !noun.isJoined, noun.isAbout(.revenue) { terms[index].concepts = [.least] }
        }
        markOrigins()
    }

    /// Marks origins that lack the word `from`, such as Cali in `vuelos de Cali` and `Cali – Leticia`.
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
