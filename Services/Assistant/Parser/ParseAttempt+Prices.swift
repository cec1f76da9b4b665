/// Parses questions about fares and destinations.
///
/// A parsing method sets `matchesTopic` if the question has its topic, and consumes the terms that its request accounts
/// for. A question is understood only if no term remains.
extension ParseAttempt {
    private static let maxTravellers = 1_000

    /// Parses a question about a fare, a tax or a fee.
    mutating func price() -> Request? {
        matchesTopic = asksForPrice
        var price = Request.Price(places: [])
        consumeParty(&price)
        let pets = consumePets(&price)
        let needsTwoQuotes = 0 < price.pets && price.pets < price.travellers
        price.places = consumePlaces(limit: needsTwoQuotes ? 2 : Request.maxQueries)
        // Only an origin was given: refuse, and suggest the price to that city.
        if price.places.isEmpty { return question.places.first.map { .price(Request.Price(places: [$0])) } }
        price.origin = consume(limit: 1) { $0.place != nil && $0.preposition == .from }.first?.place
        let promotions = consume { $0.isAbout(.promotion) && $0.count ?? 1 == 1 && $0.preposition != .from }
        price.hasPromotion = consume(.saving) || promotions.contains { $0.preposition != .without }
        if price.hasPromotion { putBack(promotions.filter { $0.preposition == .without }) }
        price.part = consumePart()
        consume(.amount, .price, .flight, .ticket, .seats, .people, .adults, .travel, also: .per)
        if question.has(.pet, .tax, .promotion) { consume(.bringing, also: .per) }
        consume(.total, .user, .supply, .will, .saying, .cheapest, .destinations, .most)
        let today = question.today.asRange
        consume { $0.period?.past == today }
        if question.has(.amount, .price) {
            consume(.shouldDo)
            consume {
                $0.isAbout(.booking) && $0.preposition != .without && $0.count ?? 1 == 1 && !$0.isPossessive
                    && !$0.isPlural
            }
        }
        if price.places.count > 1 { consume(.comparison, .mostExpensive) }
        let isRate = asksForPetTax && !pets.isEmpty && price.travellers == 1 && promotions.isEmpty
        return isRate && price.origin == nil ? .petTax(price.places) : .price(price)
    }

    private var asksForPrice: Bool {
        if question.isPast { return false }
        if question.has(.price, .tax, .base, .saving, .promotion, .cheapest, .mostExpensive) { return true }
        // `¿Cuánto llevamos en Cali?` is about sales.
        if question.has(.amount) { return !question.terms.contains { $0.place != nil && $0.preposition == .within } }
        if question.has(.ticket) { return question.has(.supply) && !question.hasPeriod }
        return question.has(.pet)
            && question.terms.allSatisfy { $0.place != nil || ($0.isAbout(.pet) && $0.preposition == .with) }
    }

    /// True for `the pet tax` and `el impuesto por mascota`, but not for `the taxes with a pet`.
    private var asksForPetTax: Bool {
        zip(question.terms, question.terms.dropFirst()).contains { first, second in
            let pet = first.isAbout(.pet) ? first : second
            return [first, second].has(.tax) && pet.isAbout(.pet) && !second.isJoined
                && pet.preposition != .with && pet.preposition != .without && pet.count ?? 1 == 1
        }
    }

    /// Determines whether the question asks for the total price, the taxes or the base fare.
    private mutating func consumePart() -> Request.Price.Part {
        let taxes = consume { $0.isAbout(.tax) && $0.count ?? 1 == 1 }
        if consume(.base) || taxes.contains(where: { $0.preposition == .without }) { return .fare }
        let isIncluded =
            taxes.allSatisfy { $0.preposition == .with } || (question.has(.bringing) && !question.has(.pet))
        return isIncluded ? .total : .tax
    }

    /// Determines the number of travellers from phrases such as `2 adults and 1 child`, `me and my daughter` and `para
    /// dos`.
    private mutating func consumeParty(_ price: inout Request.Price) {
        let limits = 1...Self.maxTravellers
        let hasSpeaker = consume(.speaker)
        func count(_ term: Term) -> Int { term.number ?? term.count ?? (term.isPossessive && !term.isPlural ? 1 : 0) }
        let isAnnounced = question.has(.party)
        let people = consume { term in
            let isSize = term.number != nil && (term.preposition == .toward || isAnnounced)
            let isParty = isSize || term.isAbout(.people, .adults, .children)
            return isParty && limits ~= count(term)
                && (Preposition.neutral.contains(term.preposition) || term.preposition == .with)
        }
        if !people.isEmpty { consume(.party) }
        // A user who travels `with` somebody is also a traveller.
        let speaker = hasSpeaker || people.first?.preposition == .with ? 1 : 0
        var travellers = people.isEmpty ? 1 : people.map(count).reduce(speaker, +)
        // `2 tickets for 2 adults` means two travellers, not four.
        let tickets = consume(limit: 1) { term in
            term.isAbout(.ticket, .seats) && 2...Self.maxTravellers ~= term.count ?? 0
                && (people.isEmpty || term.count == travellers)
        }
        travellers = tickets.first?.count ?? travellers
        if limits ~= travellers { price.travellers = travellers } else { putBack(people) }
    }

    /// Determines the number of pets, and returns the terms that name them.
    private mutating func consumePets(_ price: inout Request.Price) -> [Term] {
        let pets = consume {
            $0.isAbout(.pet) && $0.preposition != .without && $0.preposition != .from && $0.count != 0
        }
        if pets.isEmpty { consume(.pet, also: .without) }
        // `a dog and a cat` means two pets, but `a pet, my dog` means one pet.
        let species = pets.filter { $0.isAbout(.species) }
        let count = (species.isEmpty ? pets : species).map { min($0.count ?? 1, Self.maxTravellers + 1) }.reduce(0, +)
        price.pets = min(count, price.travellers)
        // Each traveller may bring one pet, and a plural such as `dogs` does not give the number.
        let isUncounted = pets.contains { $0.isPlural && $0.count == nil && ($0.isPossessive || price.travellers > 1) }
        if count > price.travellers || isUncounted { putBack(pets) }
        return pets
    }

    /// Parses a question about the list of destinations.
    mutating func destinations() -> Request? {
        let isAboutPlaces = question.has(.destinations) || (question.has(.place) && question.has(.travel, .flight))
        let isAboutFares =
            question.has(.price, .tax) || (question.has(.amount) && question.has(.flight, .ticket, .travel, .pet))
        matchesTopic = !question.isPast && (isAboutPlaces || isAboutFares || question.has(.cheapest, .mostExpensive))
        consume(.destinations, also: .per)
        consume(.place, .travel, .list, .available, .user)
        consume { $0.isAbout(.flight, .ticket) && $0.isUnmodified && !$0.isPossessive }
        if question.has(.cheapest, .mostExpensive) {
            consume(.most, .price, .amount)
            return consume(.cheapest) || !consume(.mostExpensive)
                ? .destinations(.cheapest) : .destinations(.mostExpensive)
        }
        if isAboutFares {
            consume(.price, .amount, .base)
            consume(.tax, also: .with)
            let hasPet = consume(.pet, also: .with) || consume(.pet, also: .per)
            if hasPet { consume(.bringing, also: .per) }
            return .destinations(hasPet ? .petTaxes : .fares)
        }
        guard !question.has(.flight, .ticket), consume(.number) else { return .destinations(.names) }
        consume(.total)
        return .destinations(.count)
    }
}
