import CarameloContract

/// Parses questions about forecasts, advice, recommendations and passengers' comments.
///
/// A parsing method sets `matchesTopic` if the question has its topic, and consumes the terms that its request accounts
/// for. A question is understood only if no term remains.
extension ParseAttempt {
    /// Parses a question about future bookings or revenue.
    mutating func forecast() -> Request? {
        let today = question.today
        let isAhead = question.has(.next) || question.terms.contains { $0.period?.daysAhead != nil }
        let isAboutSales = question.has(.booking, .people, .revenue, .selling, .customers, .summary)
        // `How many bookings are there for next week?` asks for existing bookings, not for a forecast.
        let isExpected = isAhead && !question.features.contains(.present)
        let isAboutFutureSales = isAboutSales && (question.has(.will) || isExpected)
        matchesTopic = !question.isPast && (question.has(.expectation) || isAboutFutureSales)
        var options = Request.ForecastOptions(places: consumePlaces())
        options.isAboutRevenue = question.has(.revenue, .selling, .amount) && !question.has(.number)
        if let term = question.terms.first(where: { $0.period != nil }), let period = term.period {
            let days = period.coming
            let length = period.daysAhead ?? days.upperBound.daysSince1970 - today.daysSince1970 + 1
            let isOneDay = days.lowerBound == days.upperBound && period.daysAhead == nil && !options.isAboutRevenue
            // A forecast always begins today. If the period begins later, its term stays unconsumed, and the suggested
            // forecast runs from today to the end of the period.
            if 1...Request.ForecastOptions.maxDays ~= length {
                options.span = isOneDay ? .day(days.lowerBound) : .days(length)
                let isExact = isOneDay || period.daysAhead != nil || days.lowerBound == Period.beginning
                if isExact { consume(limit: 1) { $0 == term && Preposition.neutral.contains($0.preposition) } }
            } else if length > 0 {
                options.span = .days(Request.ForecastOptions.maxDays)
            }
        }
        consume(.expectation, .will, .next, .number, .amount, .total, .summary, .how, .making, .travel)
        consume(.revenue, .selling, .people, .customers, .ticket)
        consume {
            $0.isAbout(.booking) && Preposition.neutral.contains($0.preposition) && $0.count == nil
                && !$0.isInterrogative && !$0.isPossessive
        }
        if question.has(.booking, .people, .selling, .revenue) { consume(.flight, .seats) }
        if isAhead, !question.hasPeriod { consume { $0.isAbout(.day, .week) && $0.isPlural && $0.isUnmodified } }
        putBackTravelTerms()
        return .forecast(options)
    }

    /// Parses a question about the number of candies to buy.
    mutating func candyStock() -> Request? {
        matchesTopic =
            question.has(.candies) && question.has(.shouldDo, .supply, .advice, .recommendation) && !question.isPast
        consume(.candies, .shouldDo, .supply, .advice, .recommendation, .number, .amount, .price, .most, .will, .user)
        // The advice covers four weeks.
        consume { 28...30 ~= $0.period?.daysAhead ?? 0 }
        return .candyStock
    }

    /// Parses a question about which fares to raise or lower.
    mutating func fareAdvice() -> Request? {
        let isAdvice = question.has(.shouldDo, .recommendation) || (question.has(.supply) && !question.has(.user))
        let isAboutChange = question.has(.adjusting) || (question.has(.promotion) && !question.has(.amount, .price))
        let asksAboutFareChange = isAdvice && isAboutChange
        let asksForBusinessAdvice = question.has(.advice) && !question.has(.travel)
        matchesTopic = !question.isPast && (asksAboutFareChange || asksForBusinessAdvice)
        consume(.shouldDo, .recommendation, .advice, .supply, .adjusting, .price, .promotion, .destinations, .place)
        consume(.making, .flight, .ticket, .base)
        return .fareAdvice(consumePlaces())
    }

    /// Parses a question about where to travel.
    mutating func recommendation() -> Request? {
        let isAboutPlaces = question.has(.destinations, .place)
        let asksWhereToTravel = isAboutPlaces && question.has(.shouldDo) && question.has(.travel)
        matchesTopic = question.has(.recommendation) || asksWhereToTravel
        consume(.recommendation, .destinations, .place, .shouldDo, .travel, .user, .favourite)
        consume { $0.isAbout(.booking) && $0.preposition == .per }
        let today = question.today
        let terms = consume(limit: 1) {
            Preposition.neutral.contains($0.preposition) && $0.period?.elapsed(by: today) != nil
        }
        return .recommendation(terms.first?.period?.elapsed(by: today))
    }

    /// Parses a question about what passengers say in their comments.
    mutating func comments() -> Request? {
        let isAboutSomebody = !question.places.isEmpty || question.has(.people, .customers)
        // `I have a complaint` is not a question about comments.
        let comments = consume { $0.isAbout(.opinion) && $0.isUnmodified && $0.count == nil && !$0.isPossessive }
        let hasComments = !comments.isEmpty
        // A report has the number of complaints, but not their subjects.
        if !question.has(.number) { putBack(comments.filter { $0.isAbout(.complaining) }) }
        let isNarrowed = isAboutSomebody || question.hasPeriod || question.has(.number, .average, .how, .summary)
        matchesTopic = (hasComments && isNarrowed) || (question.has(.saying) && isAboutSomebody)
        consume(.saying, .number, .average, .how, .summary, .total, .making, .travel)
        consume {
            $0.isAbout(.people, .customers, .flight) && !$0.isInterrogative
                && ($0.isUnmodified || $0.preposition == .from)
        }
        let scope = consumeScope()
        if scope.places.count > 1 || scope.periods.count > 1 { consume(.comparison) }
        return .comments(scope)
    }
}
