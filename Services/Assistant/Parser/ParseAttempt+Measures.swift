/// Determines the measures, such as revenue or bookings, that a question about statistics asks for.
extension ParseAttempt {
    struct NamedMeasure {
        let measure: Request.Measure
        /// The terms that name the measure.
        let terms: [Term]
    }

    private static let measureConcepts: Set<Concept> = [
        .amount, .number, .booking, .ticket, .people, .seats, .flight, .revenue, .selling, .price, .tax, .pet,
        .promotion, .children, .candies, .points, .customers, .cancelled, .refund, .rejected,
    ]

    /// Consumes the terms that name measures. Terms that are not separated by `and` must together name one measure, or
    /// they stay unconsumed. For example, a report has the sales, and the bookings with a pet, but not the sales with a
    /// pet.
    mutating func consumeMeasures(for view: Request.Statistics.View) -> [NamedMeasure] {
        var groups: [[Term]] = []
        var startsGroup = true
        for term in unconsumed {
            startsGroup = startsGroup || term.isJoined
            guard !term.concepts.isDisjoint(with: Self.measureConcepts) else { continue }
            if startsGroup { groups.append([]) }
            groups[groups.count - 1].append(term)
            startsGroup = false
        }
        var counted: [NamedMeasure] = []
        for group in groups {
            // `How many candies, and what did they cost?`
            let isCost = group.has(.paying) && group.allSatisfy { $0.isAbout(.price, .amount) }
            let isCandyCost = isCost && counted.last?.measure == .candies
            // In `with a pet and the promotion`, both groups are conditions instead of measures.
            let isCondition = groups.count > 1 && group.first?.preposition == .with
            let usable = group.filter { isUsable($0, in: group, view) }
            guard !isCondition, let (measure, terms) = isCandyCost ? (.candies, group) : measure(of: usable) else {
                // The terms stay unconsumed, but their measure is kept for suggesting a similar question.
                if let nearest = self.measure(of: group)?.0 {
                    counted.append(NamedMeasure(measure: nearest, terms: []))
                }
                continue
            }
            for term in terms { consume(limit: 1) { $0 == term } }
            counted.append(NamedMeasure(measure: measure, terms: terms))
        }
        return counted
    }

    /// Whether a term can be part of a measure's name, given its preposition, its number and the other terms of its
    /// group.
    private func isUsable(_ term: Term, in group: [Term], _ view: Request.Statistics.View) -> Bool {
        let belongsToUser = term.isPossessive && !term.isAbout(.revenue)
        if term.isAbout(.imperative) || belongsToUser { return false }
        let qualifiesGroup = term.preposition == .with || (term.preposition == nil && group.count > 1)
        if term.isAbout(.pet, .promotion, .children), qualifiesGroup {
            // `with a child` is not usable, because it describes the companion's booking instead of the child's
            // booking.
            return term.count ?? 1 == 1 && !(term.isAbout(.children) && term.preposition == .with) && isAllPets(term)
        }
        // `Which customers …` and `a refund` do not ask for a statistic.
        let isThing =
            term.isAbout(.booking, .ticket, .people, .flight, .customers, .children, .pet, .promotion)
            || (term.isAbout(.cancelled, .rejected) && term == question.terms.first)
        if (isThing && term.isInterrogative) || term.count != nil { return false }
        if term.preposition == .per, case .ranking = view { return true }
        let isSource = group.has(.revenue, .tax) && term.isAbout(.booking, .ticket, .selling, .revenue, .tax, .flight)
        let hasSourcePreposition = term.preposition == .from || (term.preposition == .per && term.isPlural)
        let namesSource = isSource && hasSourcePreposition
        return isAllPets(term) && (Preposition.neutral.contains(term.preposition) || namesSource)
    }

    /// False for a single species: `dogs and cats` stands for all pets, but `dogs` does not.
    private func isAllPets(_ term: Term) -> Bool {
        !term.isAbout(.species) || question.terms.count { $0.isAbout(.species) } > 1
    }

    /// Returns the measure that best matches a group of terms, and the terms that the measure accounts for.
    private func measure(of group: [Term]) -> (Request.Measure, [Term])? {
        func named(_ measure: Request.Measure, by concepts: Set<Concept>) -> (Request.Measure, [Term]) {
            (measure, group.filter { !$0.concepts.isDisjoint(with: concepts) })
        }
        let isCount = group.has(.number)
        let isMoney = !isCount && group.has(.amount, .revenue, .price)
        let bookings: Set<Concept> = [.number, .booking, .ticket, .people]
        // Flights and seats count as bookings only in phrases such as `flights sold` or `flight bookings`.
        let sold: Set<Concept> = group.has(.selling, .booking, .revenue, .people) ? [.flight, .seats, .selling] : []
        let money: Set<Concept> = [.amount, .revenue, .price, .booking, .ticket]
        // `How many children got candies?` counts children instead of candies, and no report has that number.
        let counted = isCount ? group.first { !$0.concepts.isSubset(of: [.number, .amount]) } : nil
        func isCountedNoun(_ concept: Concept) -> Bool { group.has(concept) && counted?.isAbout(concept) != false }
        if isCountedNoun(.candies) {
            return named(.candies, by: [.candies, .number, .amount, .price, .children, .people])
        }
        if isCountedNoun(.points) { return named(.points, by: [.points, .number, .amount, .customers]) }
        if isCountedNoun(.tax) {
            return named(.tax, by: money.union(sold).union([.tax, .number, .people, .customers]))
        }
        if group.has(.refund) || (group.has(.cancelled) && isMoney) {
            return named(.refunds, by: money.union([.refund, .cancelled, .number]))
        }
        if group.has(.promotion), isMoney, !group.has(.selling, .booking, .ticket),
            !group.contains(where: { $0.preposition == .with })
        {
            return named(.discounts, by: [.promotion, .amount, .price])
        }
        let isSalesAmount = group.has(.selling) && !isCount && !group.has(.booking, .ticket, .seats, .flight)
        if isMoney || isSalesAmount {
            let payers: Set<Concept> = group.has(.price) ? [.people, .customers] : []
            // `How much did we spend?` asks for expenses, not for revenue.
            let isExpense = group.has(.paying) && !group.has(.people, .customers) && !question.has(.average)
            return isExpense ? nil : named(.revenue, by: money.union(sold).union(payers))
        }
        let kinds: [(Concept, Request.Measure)] = [
            (.cancelled, .cancellations), (.rejected, .rejections), (.pet, .pets), (.promotion, .promotions),
            (.children, .children),
        ]
        if let (concept, measure) = kinds.first(where: { group.has($0.0) }) {
            return named(measure, by: bookings.union(sold).union(isCount ? [concept, .revenue] : [concept]))
        }
        if group.has(.customers) { return named(.customers, by: [.customers, .number]) }
        let isBookings = group.has(.booking, .ticket, .people, .selling, .revenue)
        return isBookings ? named(.bookings, by: bookings.union(sold).union([.revenue])) : nil
    }
}
