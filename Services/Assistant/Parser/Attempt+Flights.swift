import CarameloContract

extension Attempt {
    /// Flights by destination and day of departure.
    mutating func flights() -> Request? {
        var flights = Request.Flights(places: takePlaces(), days: nil)
        let isCount = take(.number) && !reading.has(.seats, .ticket)
        let isNext = take(.next)
        flights.filter = takeFilter()
        flights.days = takeDepartures()
        if flights.days == nil, isCount, reading.isPast, !isNext { flights.days = Period.beginning...reading.today }
        // Nobody knows which flight is the asker's.
        let nouns = take { $0.isAbout(.flight, .ticket, .seats) && $0.isPlain && !$0.isOwn }
        let isFirst = take(.first) || isNext && !nouns.contains { $0.isAbout(.flight) && $0.isPlural }
        flights.view = isCount ? .count : isFirst ? .first : .list
        take(.departure, .travel, .when, .available, .status, .list, .asker, .supply, .will)
        take { $0.isAbout(.day) && $0.isAsked }
        if isCount { take(.total) }
        if flights.places.isEmpty, flights.days != nil { take(.place, .destinations) }

        let isNarrowed = !reading.places.isEmpty || reading.hasPeriod
        let isAboutFlights = reading.has(.flight) && (isNarrowed || reading.terms.count > 1 && !reading.has(.travel))
        let isAboutSeats =
            isNarrowed && reading.has(.seats, .ticket, .travel) && !(reading.isPast && reading.has(.number))
        let isAboutDeparture = isNarrowed && reading.terms.contains { $0.concepts == [.departure] }
        // `Did the flight leave?` is not about those to come, and `how many fly` doesn't count flights.
        let hasDays = !reading.isPast || flights.days != nil || flights.filter == .cancelled
        let countsOthers = isCount && !reading.has(.flight) || reading.has(.ticket) && reading.isPast
        isMeant = (isAboutFlights || isAboutSeats || isAboutDeparture) && hasDays && !countsOthers
        if flights.places.isEmpty, flights.days == nil, let place = reading.places.first { flights.places = [place] }
        return .flights(flights)
    }

    private mutating func takeFilter() -> Request.Flights.Filter {
        if reading.has(.flight), !reading.has(.seats, .ticket), take(.cancelled) { return .cancelled }
        if take(.full) { return .full }
        return take { $0.isAbout(.seats) && $0.link == .with && $0.count ?? 1 == 1 }.isEmpty ? .all : .withRoom
    }

    private mutating func takeDepartures() -> ClosedRange<Day>? {
        let links: Set<Link?> = [nil, .toward, .of, .within, .from]
        let terms = take(limit: 1) { $0.period != nil && links.contains($0.link) }
        guard let period = terms.first?.period else { return nil }
        if reading.isPast { return period.past }
        let days = period.coming
        // Looking ahead, `from Friday` has no end, and `until Friday` begins today.
        if days.upperBound == Period.end || terms.first?.link == .from && days.lowerBound >= reading.today {
            return period.nearestStart(to: reading.today)...Period.end
        }
        return days.lowerBound == Period.beginning ? Day.span(reading.today, days.upperBound) ?? days : days
    }
}
