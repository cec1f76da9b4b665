import CarameloContract

/// Questions about what comes, and about what to do.
extension Attempt {
    mutating func forecast() -> Request? {
        let today = reading.today
        let isAhead = reading.has(.next) || reading.terms.contains { $0.period?.daysAhead != nil }
        let isAboutSales = reading.has(.booking, .people, .takings, .selling, .customers, .summary)
        // `How many bookings are there for next week?` asks for those that exist.
        let isOpen = isAhead && !reading.marks.contains(.present)
        isMeant = !reading.isPast && (reading.has(.expectation) || isAboutSales && (reading.has(.will) || isOpen))
        var outlook = Request.Outlook(places: takePlaces())
        outlook.isAboutTakings = reading.has(.takings, .selling, .amount) && !reading.has(.number)
        if let term = reading.terms.first(where: { $0.period != nil }), let period = term.period {
            let days = period.coming
            let length = period.daysAhead ?? days.upperBound.daysSince1970 - today.daysSince1970 + 1
            let isOneDay = days.lowerBound == days.upperBound && period.daysAhead == nil && !outlook.isAboutTakings
            // A forecast begins today. For other days the nearest one reaches to their end.
            if 1...Request.Outlook.longest ~= length {
                outlook.span = isOneDay ? .day(days.lowerBound) : .days(length)
                let isExact = isOneDay || period.daysAhead != nil || days.lowerBound == Period.beginning
                if isExact { take(limit: 1) { $0 == term && Link.plain.contains($0.link) } }
            } else if length > 0 {
                outlook.span = .days(Request.Outlook.longest)
            }
        }
        take(.expectation, .will, .next, .number, .amount, .total, .summary, .how, .making, .travel)
        take(.takings, .selling, .people, .customers, .ticket)
        take { $0.isAbout(.booking) && Link.plain.contains($0.link) && $0.count == nil && !$0.isAsked && !$0.isOwn }
        if reading.has(.booking, .people, .selling, .takings) { take(.flight, .seats) }
        if isAhead, !reading.hasPeriod { take { $0.isAbout(.day, .week) && $0.isPlural && $0.isPlain } }
        leaveDepartures()
        return .forecast(outlook)
    }

    mutating func candyStock() -> Request? {
        isMeant = reading.has(.candies) && reading.has(.shouldDo, .supply, .advice, .recommendation) && !reading.isPast
        take(.candies, .shouldDo, .supply, .advice, .recommendation, .number, .amount, .price, .most, .will, .asker)
        // The advice covers four weeks.
        take { 28...30 ~= $0.period?.daysAhead ?? 0 }
        return .candyStock
    }

    mutating func fareAdvice() -> Request? {
        let isAdvice = reading.has(.shouldDo, .recommendation) || reading.has(.supply) && !reading.has(.asker)
        let isAboutChange = reading.has(.adjusting) || reading.has(.promotion) && !reading.has(.amount, .price)
        isMeant = !reading.isPast && (isAdvice && isAboutChange || reading.has(.advice) && !reading.has(.travel))
        take(.shouldDo, .recommendation, .advice, .supply, .adjusting, .price, .promotion, .destinations, .place)
        take(.making, .flight, .ticket, .base)
        return .fareAdvice(takePlaces())
    }

    mutating func recommendation() -> Request? {
        let isAboutPlaces = reading.has(.destinations, .place)
        isMeant = reading.has(.recommendation) || isAboutPlaces && reading.has(.shouldDo) && reading.has(.travel)
        take(.recommendation, .destinations, .place, .shouldDo, .travel, .asker, .favourite)
        take { $0.isAbout(.booking) && $0.link == .per }
        let today = reading.today
        let terms = take(limit: 1) { Link.plain.contains($0.link) && $0.period?.elapsed(by: today) != nil }
        return .recommendation(terms.first?.period?.elapsed(by: today))
    }

    mutating func opinions() -> Request? {
        let isAboutSomebody = !reading.places.isEmpty || reading.has(.people, .customers)
        // `I have a complaint` asks for nothing.
        let opinions = take { $0.isAbout(.opinion) && $0.isPlain && $0.count == nil && !$0.isOwn }
        let hasOpinions = !opinions.isEmpty
        // A report knows how many complain, but not about what.
        if !reading.has(.number) { leave(opinions.filter { $0.isAbout(.complaining) }) }
        let isNarrowed = isAboutSomebody || reading.hasPeriod || reading.has(.number, .average, .how, .summary)
        isMeant = hasOpinions && isNarrowed || reading.has(.saying) && isAboutSomebody
        take(.saying, .number, .average, .how, .summary, .total, .making, .travel)
        take { $0.isAbout(.people, .customers, .flight) && !$0.isAsked && ($0.isPlain || $0.link == .from) }
        let scope = takeScope()
        if scope.places.count > 1 || scope.periods.count > 1 { take(.comparison) }
        return .opinions(scope)
    }
}
