import CarameloContract

/// Parses questions about sales statistics.
///
/// A parsing method sets `matchesTopic` if the question has its topic, and consumes the terms that its request accounts
/// for. A question is understood only if no term remains.
extension ParseAttempt {
    /// Parses a question about past sales.
    mutating func statistics() -> Request? {
        var statistics = Request.Statistics(measures: [], scope: consumeScope())
        statistics.view = consumeView(&statistics.scope)
        let counted = consumeMeasures(for: statistics.view)
        statistics.measures = counted.map(\.measure).distinct
        restrictMeasures(&statistics, counted)
        if statistics.scope.places.count > 1 || statistics.scope.periods.count > 1 {
            consume(.comparison, .most, .least, .favourite)
            consume { $0.isAbout(.destinations, .day, .week, .month, .place) && $0.isUnmodified }
        }
        consume(.total, .summary, .how, .making, .bringing)
        let asksHowSalesGo = question.has(.how) && question.has(.revenue)
        if !counted.isEmpty, question.isPast || asksHowSalesGo { consume(.travel) }
        if case .ranking = statistics.view {
            consume(.travel)
            // `Where do people fly most?` has the same answer by sales as by departures.
            if question.isPast || question.hasPeriod { putBackTravelTerms() }
        } else {
            putBackTravelTerms()
        }
        // The word `confirmed` adds nothing, because reports count only confirmed bookings.
        consume { $0.isAbout(.status) && $0.isUnmodified && $0.text.lowercased().hasPrefix("confirm") }
        matchesTopic = asksForStatistics(statistics, hasMeasures: !counted.isEmpty)
        return .statistics(statistics)
    }

    private func asksForStatistics(_ statistics: Request.Statistics, hasMeasures: Bool) -> Bool {
        if asksForFareOnDay(statistics) { return false }
        if statistics.view != .totals { return true }
        let isFirstPersonPlural = question.features.contains(.we)
        guard hasMeasures else {
            let isCompared = question.has(.comparison) && question.places.count + statistics.scope.periods.count > 1
            let asksForTotal = question.has(.total) && question.hasPeriod
            let namesPastPeriod = question.isPast && question.hasPeriod
            let asksHowItWent = question.has(.how) && (isFirstPersonPlural || namesPastPeriod)
            return question.has(.summary) || isCompared || asksForTotal || asksHowItWent
        }
        // `How do I get a refund?`, `How much is the discount?` and `How many points for Cali?` ask about the airline's
        // rules, not about statistics.
        let isHistorical = question.isPast || question.hasPeriod || question.has(.total, .summary, .comparison)
        let isStock = statistics.measures.contains(.candies) && question.features.contains(.present)
        let asksForOwnQuantity = isFirstPersonPlural && question.has(.number, .amount) && !isStock
        if isHistorical || question.has(.revenue, .selling) || asksForOwnQuantity {
            return !question.has(.how) || question.has(.revenue, .selling, .booking, .number, .amount, .summary)
        }
        return question.has(.number) && question.has(.booking, .customers, .cancelled, .rejected, .people)
    }

    /// Whether the question asks for the fare on the day of a journey instead of past sales, as in `price to Cali on
    /// Saturday` or `how much to Cali on January 2`.
    private func asksForFareOnDay(_ statistics: Request.Statistics) -> Bool {
        let isMoney = statistics.measures.contains { [.revenue, .tax, .discounts].contains($0) }
        guard isMoney, question.hasPeriod, !question.isPast, !question.has(.revenue, .selling) else { return false }
        let namesJourney = question.terms.contains {
            $0.place != nil && ($0.preposition == .to || $0.preposition == .toward)
        }
        let isAboutBusiness = question.features.contains(.we) || question.has(.summary)
        let namesFare = question.has(.price, .ticket) && !question.has(.average)
        return namesFare || (namesJourney && !isAboutBusiness)
    }

    /// Drops the measures that the view or the scope does not support, and puts back their terms. If no measure
    /// remains, a default is used.
    private mutating func restrictMeasures(_ statistics: inout Request.Statistics, _ counted: [NamedMeasure]) {
        var allowed = Set(Request.Measure.allCases)
        var limit = Int.max
        switch statistics.view {
        case .totals where statistics.scope == Request.Scope(): break
        case .totals, .series: allowed.remove(.customers)
        case .byDestination: allowed = [.revenue, .bookings]
        case .average(nil): (allowed, limit) = ([.revenue], 1)
        case .extreme, .average, .ranking: (allowed, limit) = ([.revenue, .bookings], 1)
        }
        let kept = Array(statistics.measures.filter(allowed.contains).prefix(limit))
        putBack(counted.filter { !kept.contains($0.measure) }.flatMap(\.terms))
        let defaults: [Request.Measure] = limit == 1 || !counted.isEmpty ? [.bookings] : [.revenue, .bookings]
        let fallback: [Request.Measure] = statistics.view == .average(nil) ? [.revenue] : defaults
        statistics.measures = kept.isEmpty ? fallback : kept
    }

    // MARK: Groups and extremes

    /// Determines how the report is presented: as totals, an average, a series, an extreme, a ranking, or by
    /// destination. Sets a default period if the view needs a period.
    private mutating func consumeView(_ scope: inout Request.Scope) -> Request.Statistics.View {
        let isExtreme = question.has(.most, .least, .favourite)
        let isLeast = question.has(.least)
        let compares = scope.places.count > 1 || scope.periods.count > 1
        let unitTerm = unconsumed.first { $0.unit != nil && $0.count ?? 1 == 1 && $0.preposition != .without }
        if consume(.average, also: .per) {
            guard let unitTerm, let unit = unitTerm.unit else {
                let isPerBooking = consume(.booking, .ticket, .people, also: .per)
                // `average sales` and `average bookings` are refused, because they do not say what to divide by.
                let isAmountPerBooking = isPerBooking && question.has(.revenue, .selling, .amount)
                let isAboutPrices = question.has(.price, .ticket) || isAmountPerBooking
                if !isAboutPrices { putBack(question.terms.filter { $0.isAbout(.average) }) }
                return .average(nil)
            }
            consume(limit: 1) { $0 == unitTerm }
            setDefaultPeriod(&scope, count: unit == .day ? 90 : unit == .week ? 52 : 12, of: unit)
            return .average(unit)
        }
        let splitsByUnit = isExtreme ? !compares : unitTerm?.isRecurring == true
        if let unitTerm, let unit = unitTerm.unit, splitsByUnit {
            let days = isExtreme ? 90 : 30
            let weeksOrMonths = unit == .week && isExtreme ? 52 : 12
            setDefaultPeriod(&scope, count: unit == .day ? days : weeksOrMonths, of: unit)
            let fits = scope.periods.allSatisfy { unit.periods(of: $0, limit: 101).count <= ReportQuery.mostPeriods }
            // `The best day to fly` is not about sales.
            let asksWhenToTravel = isExtreme && question.has(.travel) && !question.has(.people, .customers)
            guard fits, !asksWhenToTravel else { return .totals }
            consume(limit: 1) { $0 == unitTerm }
            if isExtreme { consumeExtreme() } else { consume(.list, .comparison) }
            return isExtreme ? .extreme(unit, isLeast: isLeast) : .series(unit)
        }
        guard question.places.isEmpty else { return .totals }
        // `¿Qué se vendió más?` and `Which is the most popular?` can only mean destinations.
        let isImplied = unconsumed.allSatisfy {
            $0.isAbout(.most, .least, .favourite) || ($0.isAbout(.selling) && $0.isInterrogative)
        }
        let impliesDestinations = isImplied && question.has(.favourite, .selling)
        if isExtreme, question.has(.destinations, .place) || impliesDestinations {
            return consumeRanking(isLeast: isLeast)
        }
        guard !consume(where: { $0.isAbout(.destinations) && $0.preposition == .per }).isEmpty else { return .totals }
        consume(.list, .comparison)
        return .byDestination
    }

    private mutating func consumeRanking(isLeast: Bool) -> Request.Statistics.View {
        let terms = consume { term in
            term.isAbout(.destinations, .place, .most, .least, .favourite) && 1...100 ~= term.count ?? 1
                && term.preposition != .without && term.preposition != .from
        }
        let bareNumber = consume(limit: 1) { 1...100 ~= $0.number ?? 0 && $0.preposition == nil }.first?.number
        // A ranking has only one direction, so `the most and the least` is refused.
        if isLeast { putBack(terms.filter { $0.isJoined && $0.isAbout(.most, .least, .favourite) }) }
        consume(.list)
        // Accept `the favourite of our customers`, but not `the most customers`.
        let isFavourite = !question.has(.most, .least)
        consume { $0.isAbout(.customers) && !$0.isInterrogative && (isFavourite || $0.preposition == .of) }
        let isPlural = terms.contains { $0.isAbout(.destinations) && $0.isPlural }
        return .ranking(count: terms.compactMap(\.count).max() ?? bareNumber ?? (isPlural ? 3 : 1), isLeast: isLeast)
    }

    private mutating func consumeExtreme() {
        let wanted: [Concept] = question.has(.least) ? [.least] : [.most, .favourite]
        consume { !$0.concepts.isDisjoint(with: wanted) && $0.count ?? 1 == 1 && $0.preposition != .without }
    }

    /// If the question has no period, uses the last `count` days, weeks or months, including the current one.
    private func setDefaultPeriod(_ scope: inout Request.Scope, count: Int, of unit: ReportUnit) {
        guard scope.periods.isEmpty else { return }
        let today = question.today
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

    /// Whether a unit of time means "for each", as in `per month`, `monthly`, `a month` and `al mes`.
    fileprivate var isRecurring: Bool {
        let word = text.lowercased()
        let followsArticle = count == 1 && preposition == nil
        let hasFrequencySuffix = ["ly", "al", "ales", "rio", "ria", "rios", "rias"].contains(where: word.hasSuffix)
        return preposition == .per || preposition == .to || followsArticle || hasFrequencySuffix
    }
}
