import CarameloContract

extension ParseAttempt {
    /// Parses a question about the flights to some destinations or on some days.
    mutating func flights() -> Request? {
        var flights = Request.Flights(places: consumePlaces(), days: nil)
        let isCount = consume(.number) && !question.has(.seats, .ticket)
        let isNext = consume(.next)
        flights.filter = consumeFilter()
        flights.days = consumeDepartures()
        if flights.days == nil, isCount, question.isPast, !isNext { flights.days = Period.beginning...question.today }
        // `my flight` is not consumed, because the assistant does not know who is asking.
        let nouns = consume { $0.isAbout(.flight, .ticket, .seats) && $0.isUnmodified && !$0.isPossessive }
        let namesSeveralFlights = nouns.contains { $0.isAbout(.flight) && $0.isPlural }
        let isFirst = consume(.first) || (isNext && !namesSeveralFlights)
        flights.view = isCount ? .count : isFirst ? .first : .list
        consume(.departure, .travel, .when, .available, .status, .list, .user, .supply, .will)
        consume { $0.isAbout(.day) && $0.isInterrogative }
        if isCount { consume(.total) }
        if flights.places.isEmpty, flights.days != nil { consume(.place, .destinations) }

        let isNarrowed = !question.places.isEmpty || question.hasPeriod
        let hasOtherDetails = question.terms.count > 1 && !question.has(.travel)
        let isAboutFlights = question.has(.flight) && (isNarrowed || hasOtherDetails)
        let isAboutSeats =
            isNarrowed && question.has(.seats, .ticket, .travel) && !(question.isPast && question.has(.number))
        let isAboutDeparture = isNarrowed && question.terms.contains { $0.concepts == [.departure] }
        // `Did the flight leave?` is not about upcoming flights, and `how many fly` does not count flights.
        let hasDays = !question.isPast || flights.days != nil || flights.filter == .cancelled
        let countsOthers = (isCount && !question.has(.flight)) || (question.has(.ticket) && question.isPast)
        matchesTopic = (isAboutFlights || isAboutSeats || isAboutDeparture) && hasDays && !countsOthers
        if flights.places.isEmpty, flights.days == nil, let place = question.places.first { flights.places = [place] }
        return .flights(flights)
    }

    private mutating func consumeFilter() -> Request.Flights.Filter {
        if question.has(.flight), !question.has(.seats, .ticket), consume(.cancelled) { return .cancelled }
        if consume(.full) { return .full }
        return consume { $0.isAbout(.seats) && $0.preposition == .with && $0.count ?? 1 == 1 }.isEmpty
            ? .all : .withRoom
    }

    private mutating func consumeDepartures() -> ClosedRange<Day>? {
        let prepositions: Set<Preposition?> = [nil, .toward, .of, .within, .from]
        let terms = consume(limit: 1) { $0.period != nil && prepositions.contains($0.preposition) }
        guard let period = terms.first?.period else { return nil }
        if question.isPast { return period.past }
        let days = period.coming
        // For upcoming flights, `from Friday` has no end, and `until Friday` begins today.
        let startsFromComingDay = terms.first?.preposition == .from && days.lowerBound >= question.today
        if days.upperBound == Period.end || startsFromComingDay {
            return period.nearestStart(to: question.today)...Period.end
        }
        return days.lowerBound == Period.beginning ? Day.span(question.today, days.upperBound) ?? days : days
    }
}
