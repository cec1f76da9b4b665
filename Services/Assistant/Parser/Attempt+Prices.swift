/// Questions about fares and destinations.
extension Attempt {
    private static let mostTravellers = 1_000

    mutating func price() -> Request? {
        isMeant = asksForPrice
        var price = Request.Price(places: [])
        takeParty(&price)
        let pets = takePets(&price)
        price.places = takePlaces(limit: 0 < price.pets && price.pets < price.travellers ? 2 : Request.maxQueries)
        // Only an origin was given: refuse, and suggest the price to that city.
        if price.places.isEmpty { return reading.places.first.map { .price(Request.Price(places: [$0])) } }
        price.origin = take(limit: 1) { $0.place != nil && $0.link == .from }.first?.place
        let promotions = take { $0.isAbout(.promotion) && $0.count ?? 1 == 1 && $0.link != .from }
        price.hasPromotion = take(.saving) || promotions.contains { $0.link != .without }
        if price.hasPromotion { leave(promotions.filter { $0.link == .without }) }
        price.part = takePart()
        take(.amount, .price, .flight, .ticket, .seats, .people, .adults, .travel, also: .per)
        if reading.has(.pet, .tax, .promotion) { take(.bringing, also: .per) }
        take(.total, .asker, .supply, .will, .saying, .cheapest, .destinations, .most)
        let today = reading.today.alone
        take { $0.period?.past == today }
        if reading.has(.amount, .price) {
            take(.shouldDo)
            take { $0.isAbout(.booking) && $0.link != .without && $0.count ?? 1 == 1 && !$0.isOwn && !$0.isPlural }
        }
        if price.places.count > 1 { take(.comparison, .dearest) }
        let isRate = asksForPetTax && !pets.isEmpty && price.travellers == 1 && promotions.isEmpty
        return isRate && price.origin == nil ? .petTax(price.places) : .price(price)
    }

    private var asksForPrice: Bool {
        if reading.isPast { return false }
        if reading.has(.price, .tax, .base, .saving, .promotion, .cheapest, .dearest) { return true }
        // `¿Cuánto llevamos en Cali?` is about sales.
        if reading.has(.amount) { return !reading.terms.contains { $0.place != nil && $0.link == .within } }
        if reading.has(.ticket) { return reading.has(.supply) && !reading.hasPeriod }
        return reading.has(.pet) && reading.terms.allSatisfy { $0.place != nil || $0.isAbout(.pet) && $0.link == .with }
    }

    /// `the pet tax`, `el impuesto por mascota`, but not `the taxes with a pet`
    private var asksForPetTax: Bool {
        zip(reading.terms, reading.terms.dropFirst()).contains { first, second in
            let pet = first.isAbout(.pet) ? first : second
            return [first, second].has(.tax) && pet.isAbout(.pet) && !second.isJoined
                && pet.link != .with && pet.link != .without && pet.count ?? 1 == 1
        }
    }

    private mutating func takePart() -> Request.Price.Part {
        let taxes = take { $0.isAbout(.tax) && $0.count ?? 1 == 1 }
        if take(.base) || taxes.contains(where: { $0.link == .without }) { return .fare }
        let isIncluded = taxes.allSatisfy { $0.link == .with } || reading.has(.bringing) && !reading.has(.pet)
        return isIncluded ? .total : .tax
    }

    /// `2 adults and 1 child`, `me and my daughter`, `para dos`
    private mutating func takeParty(_ price: inout Request.Price) {
        let limits = 1...Self.mostTravellers
        let hasSpeaker = take(.speaker)
        func count(_ term: Term) -> Int { term.number ?? term.count ?? (term.isOwn && !term.isPlural ? 1 : 0) }
        let isAnnounced = reading.has(.party)
        let people = take { term in
            let isSize = term.number != nil && (term.link == .toward || isAnnounced)
            let isParty = isSize || term.isAbout(.people, .adults, .children)
            return isParty && limits ~= count(term) && (Link.plain.contains(term.link) || term.link == .with)
        }
        if !people.isEmpty { take(.party) }
        // Who travels `with` somebody travels too.
        let speaker = hasSpeaker || people.first?.link == .with ? 1 : 0
        var travellers = people.isEmpty ? 1 : people.map(count).reduce(speaker, +)
        // `2 tickets for 2 adults` are two.
        let tickets = take(limit: 1) { term in
            term.isAbout(.ticket, .seats) && 2...Self.mostTravellers ~= term.count ?? 0
                && (people.isEmpty || term.count == travellers)
        }
        travellers = tickets.first?.count ?? travellers
        if limits ~= travellers { price.travellers = travellers } else { leave(people) }
    }

    /// - Returns: the terms of the pets that come along.
    private mutating func takePets(_ price: inout Request.Price) -> [Term] {
        let pets = take { $0.isAbout(.pet) && $0.link != .without && $0.link != .from && $0.count != 0 }
        if pets.isEmpty { take(.pet, also: .without) }
        // `a dog and a cat` are two, `a pet, my dog` is one.
        let species = pets.filter { $0.isAbout(.species) }
        let count = (species.isEmpty ? pets : species).map { min($0.count ?? 1, Self.mostTravellers + 1) }.reduce(0, +)
        price.pets = min(count, price.travellers)
        // A booking has one pet, and `dogs` doesn't say how many.
        let isUncounted = pets.contains { $0.isPlural && $0.count == nil && ($0.isOwn || price.travellers > 1) }
        if count > price.travellers || isUncounted { leave(pets) }
        return pets
    }

    mutating func destinations() -> Request? {
        let isAboutPlaces = reading.has(.destinations) || reading.has(.place) && reading.has(.travel, .flight)
        let isAboutFares =
            reading.has(.price, .tax) || reading.has(.amount) && reading.has(.flight, .ticket, .travel, .pet)
        isMeant = !reading.isPast && (isAboutPlaces || isAboutFares || reading.has(.cheapest, .dearest))
        take(.destinations, also: .per)
        take(.place, .travel, .list, .available, .asker)
        take { $0.isAbout(.flight, .ticket) && $0.isPlain && !$0.isOwn }
        if reading.has(.cheapest, .dearest) {
            take(.most, .price, .amount)
            return take(.cheapest) || !take(.dearest) ? .destinations(.cheapest) : .destinations(.dearest)
        }
        if isAboutFares {
            take(.price, .amount, .base)
            take(.tax, also: .with)
            let hasPet = take(.pet, also: .with) || take(.pet, also: .per)
            if hasPet { take(.bringing, also: .per) }
            return .destinations(hasPet ? .petTaxes : .fares)
        }
        guard !reading.has(.flight, .ticket), take(.number) else { return .destinations(.names) }
        take(.total)
        return .destinations(.count)
    }
}
