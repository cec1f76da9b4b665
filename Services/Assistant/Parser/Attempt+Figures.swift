import CarameloContract

/// Questions about the figures of the business.
extension Attempt {
    mutating func figures() -> Request? {
        var figures = Request.Figures(measures: [], scope: takeScope())
        figures.view = takeView(&figures.scope)
        let counted = takeMeasures(for: figures.view)
        figures.measures = counted.map(\.measure).distinct
        fit(&figures, counted)
        if figures.scope.places.count > 1 || figures.scope.periods.count > 1 {
            take(.comparison, .most, .least, .favourite)
            take { $0.isAbout(.destinations, .day, .week, .month, .place) && $0.isPlain }
        }
        take(.total, .summary, .how, .making, .bringing)
        if !counted.isEmpty, reading.isPast || reading.has(.how) && reading.has(.takings) { take(.travel) }
        if case .ranking = figures.view {
            take(.travel)
            // `Where do people fly most?` has the same answer by sales as by departures.
            if reading.isPast || reading.hasPeriod { leaveDepartures() }
        } else {
            leaveDepartures()
        }
        // Only confirmed bookings count.
        take { $0.isAbout(.status) && $0.isPlain && $0.text.lowercased().hasPrefix("confirm") }
        isMeant = asksForFigures(figures, hasMeasures: !counted.isEmpty)
        return .figures(figures)
    }

    private func asksForFigures(_ figures: Request.Figures, hasMeasures: Bool) -> Bool {
        if asksForFareOnDay(figures) { return false }
        if figures.view != .totals { return true }
        let isWe = reading.marks.contains(.we)
        guard hasMeasures else {
            let isCompared = reading.has(.comparison) && reading.places.count + figures.scope.periods.count > 1
            return reading.has(.summary) || isCompared || reading.has(.total) && reading.hasPeriod
                || reading.has(.how) && (isWe || reading.isPast && reading.hasPeriod)
        }
        // `How do I get a refund?`, `How much is the discount?` and `How many points for Cali?` ask for rules.
        let isRecord = reading.isPast || reading.hasPeriod || reading.has(.total, .summary, .comparison)
        let isStock = figures.measures.contains(.candies) && reading.marks.contains(.present)
        if isRecord || reading.has(.takings, .selling) || isWe && reading.has(.number, .amount) && !isStock {
            return !reading.has(.how) || reading.has(.takings, .selling, .booking, .number, .amount, .summary)
        }
        return reading.has(.number) && reading.has(.booking, .customers, .cancelled, .rejected, .people)
    }

    /// `price to Cali on Saturday` and `how much to Cali on January 2` name the day of a journey, and no past sales.
    private func asksForFareOnDay(_ figures: Request.Figures) -> Bool {
        let isMoney = figures.measures.contains { [.takings, .tax, .discounts].contains($0) }
        guard isMoney, reading.hasPeriod, !reading.isPast, !reading.has(.takings, .selling) else { return false }
        let namesJourney = reading.terms.contains { $0.place != nil && ($0.link == .to || $0.link == .toward) }
        let isOfBusiness = reading.marks.contains(.we) || reading.has(.summary)
        return reading.has(.price, .ticket) && !reading.has(.average) || namesJourney && !isOfBusiness
    }

    /// Drops the measures that the view or the scope doesn't have, and gives their terms back.
    private mutating func fit(_ figures: inout Request.Figures, _ counted: [Counted]) {
        var allowed = Set(Request.Measure.allCases)
        var limit = Int.max
        switch figures.view {
        case .totals where figures.scope == Request.Scope(): break
        case .totals, .series: allowed.remove(.customers)
        case .byDestination: allowed = [.takings, .bookings]
        case .average(nil): (allowed, limit) = ([.takings], 1)
        case .extreme, .average, .ranking: (allowed, limit) = ([.takings, .bookings], 1)
        }
        let kept = Array(figures.measures.filter(allowed.contains).prefix(limit))
        leave(counted.filter { !kept.contains($0.measure) }.flatMap(\.terms))
        let usual: [Request.Measure] = limit == 1 || !counted.isEmpty ? [.bookings] : [.takings, .bookings]
        figures.measures = !kept.isEmpty ? kept : figures.view == .average(nil) ? [.takings] : usual
    }

    // MARK: Groups and extremes

    private mutating func takeView(_ scope: inout Request.Scope) -> Request.Figures.View {
        let isExtreme = reading.has(.most, .least, .favourite)
        let isLeast = reading.has(.least)
        let compares = scope.places.count > 1 || scope.periods.count > 1
        let unitTerm = unread.first { $0.unit != nil && $0.count ?? 1 == 1 && $0.link != .without }
        if take(.average, also: .per) {
            guard let unitTerm, let unit = unitTerm.unit else {
                let isOfEach = take(.booking, .ticket, .people, also: .per)
                // `average sales` and `average bookings` don't say of what.
                let isOfPrices = reading.has(.price, .ticket) || isOfEach && reading.has(.takings, .selling, .amount)
                if !isOfPrices { leave(reading.terms.filter { $0.isAbout(.average) }) }
                return .average(nil)
            }
            take(limit: 1) { $0 == unitTerm }
            setUsualPeriod(&scope, count: unit == .day ? 90 : unit == .week ? 52 : 12, of: unit)
            return .average(unit)
        }
        if let unitTerm, let unit = unitTerm.unit, isExtreme ? !compares : unitTerm.isEach {
            let days = isExtreme ? 90 : 30
            setUsualPeriod(&scope, count: unit == .day ? days : unit == .week && isExtreme ? 52 : 12, of: unit)
            let fits = scope.periods.allSatisfy { unit.periods(of: $0, limit: 101).count <= ReportQuery.mostPeriods }
            // `The best day to fly` is not about sales.
            guard fits, !isExtreme || !reading.has(.travel) || reading.has(.people, .customers) else { return .totals }
            take(limit: 1) { $0 == unitTerm }
            if isExtreme { takeExtreme() } else { take(.list, .comparison) }
            return isExtreme ? .extreme(unit, isLeast: isLeast) : .series(unit)
        }
        guard reading.places.isEmpty else { return .totals }
        // `¿Qué se vendió más?` and `Which is the most popular?` can only mean destinations.
        let isImplied = unread.allSatisfy {
            $0.isAbout(.most, .least, .favourite) || $0.isAbout(.selling) && $0.isAsked
        }
        if isExtreme, reading.has(.destinations, .place) || isImplied && reading.has(.favourite, .selling) {
            return takeRanking(isLeast: isLeast)
        }
        guard !take(where: { $0.isAbout(.destinations) && $0.link == .per }).isEmpty else { return .totals }
        take(.list, .comparison)
        return .byDestination
    }

    private mutating func takeRanking(isLeast: Bool) -> Request.Figures.View {
        let terms = take { term in
            term.isAbout(.destinations, .place, .most, .least, .favourite) && 1...100 ~= term.count ?? 1
                && term.link != .without && term.link != .from
        }
        let bare = take(limit: 1) { 1...100 ~= $0.number ?? 0 && $0.link == nil }.first?.number
        // `the most and the least`
        if isLeast { leave(terms.filter { $0.isJoined && $0.isAbout(.most, .least, .favourite) }) }
        take(.list)
        // `the favourite of our customers`, but not `the most customers`
        let isFavourite = !reading.has(.most, .least)
        take { $0.isAbout(.customers) && !$0.isAsked && (isFavourite || $0.link == .of) }
        let isPlural = terms.contains { $0.isAbout(.destinations) && $0.isPlural }
        return .ranking(count: terms.compactMap(\.count).max() ?? bare ?? (isPlural ? 3 : 1), isLeast: isLeast)
    }

    private mutating func takeExtreme() {
        let wanted: [Concept] = reading.has(.least) ? [.least] : [.most, .favourite]
        take { !$0.concepts.isDisjoint(with: wanted) && $0.count ?? 1 == 1 && $0.link != .without }
    }

    /// Without a period in the question, takes the last `count` units, this one included.
    private func setUsualPeriod(_ scope: inout Request.Scope, count: Int, of unit: ReportUnit) {
        guard scope.periods.isEmpty else { return }
        let today = reading.today
        let first =
            switch unit {
            case .day: today.advanced(by: 1 - count)
            case .week: today.advanced(by: 7 - 7 * count).wholeWeek.lowerBound
            case .month: today.months(1, from: 1 - count).lowerBound
            }
        scope.periods = [first...today]
    }
}

extension Term {
    var unit: ReportUnit? { isAbout(.day) ? .day : isAbout(.week) ? .week : isAbout(.month) ? .month : nil }

    /// Whether a unit means each one: `per month`, `monthly`, `a month`, `al mes`.
    fileprivate var isEach: Bool {
        let word = text.lowercased()
        return link == .per || link == .to || count == 1 && link == nil
            || ["ly", "al", "ales", "rio", "ria", "rios", "rias"].contains(where: word.hasSuffix)
    }
}
