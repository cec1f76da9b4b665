import CarameloContract

/// A question as a row of terms. Only words that mean nothing by themselves are missing from it.
struct Reading: Sendable {
    /// What the forms of verbs and pronouns say about the whole question.
    enum Mark: Sendable {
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
    var marks: Set<Mark> = []
    let today: Day

    var places: [String] { terms.compactMap(\.place) }
    var hasPeriod: Bool { terms.contains { $0.period != nil } }
    var isPast: Bool { marks.contains(.past) }
    /// `I need` only introduces a question, except in `I need a refund` and `I need candies`.
    var opening: Term? {
        guard terms.count > 1, terms[0].isPlain, !terms[1].isAbout(.candies),
            terms[1].count == nil || terms[1].isAbout(.summary, .list, .expectation)
        else { return nil }
        return ["need", "necesit"].contains(where: terms[0].text.lowercased().hasPrefix) ? terms[0] : nil
    }

    func has(_ some: Concept...) -> Bool { terms.contains { !$0.concepts.isDisjoint(with: some) } }
}

extension Reading {
    init(_ question: String, places: Places, currency: Currency, today: Day) {
        var scanner = TermScanner(question, places: places, currency: currency, today: today)
        scanner.scan()
        self.init(terms: scanner.terms, marks: scanner.marks, today: today)
        // `How many did we book` is no order.
        if has(.number, .most), isPast {
            for index in terms.indices { terms[index].concepts.remove(.order) }
        }
        // `the lowest fare` and `cuesta menos` mean `cheapest`.
        for index in terms.indices where !isPast {
            guard [Term](terms[max(0, index - 1)...].prefix(3)).has(.price) else { continue }
            if terms[index].concepts == [.least] { terms[index].concepts = [.cheapest] }
            if terms[index].concepts == [.most], !has(.cheapest) { terms[index].concepts = [.dearest] }
        }
        // `los menores` are children, `menores ventas` are not.
        for index in terms.indices.dropLast() where terms[index].text.lowercased().hasSuffix("menores") {
            let noun = terms[index + 1]
            if noun.link == nil, !noun.isJoined, noun.isAbout(.takings) { terms[index].concepts = [.least] }
        }
        markOrigins()
    }

    /// `vuelos de Cali` and `Cali – Leticia` begin in Cali, although no word says `from`.
    private mutating func markOrigins() {
        for index in terms.indices where terms[index].place != nil && Link.plain.contains(terms[index].link) {
            let before = index > 0 ? terms[index - 1] : Term()
            let after = index + 1 < terms.count ? terms[index + 1] : Term()
            let link = terms[index].link
            let followsJourney = link == .of && before.isAbout(.flight, .ticket, .travel, .departure)
            let followsLeaving = link == nil && before.concepts == [.departure]
            let leadsOn =
                (link == .of || link == nil) && after.place != nil && !after.isJoined && !has(.comparison)
                && [nil, .to, .toward].contains(after.link)
            guard followsJourney || followsLeaving || leadsOn else { continue }
            terms[index].link = .from
            if link == .of { terms[index].text = "de " + terms[index].text }
        }
    }
}
