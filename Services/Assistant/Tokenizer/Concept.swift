/// The meaning of a word or phrase, independent of its language. ``Vocabulary`` maps words to concepts.
enum Concept: Sendable {
    // Question words.
    /// How much.
    case amount
    /// How many.
    case number
    case how, when, place, list, status, summary, total

    // Prices.
    case price, base, tax, pet, promotion, saving, cheapest, mostExpensive
    /// A specific kind of pet, such as `dog`. The statistics do not distinguish species.
    case species
    /// Taking something along.
    case bringing

    // Flights.
    case flight, ticket, seats, full, available, departure, travel, destinations, first
    /// A noun such as `trip`, which may mean either travel or a sold booking.
    case journey

    // People and what they do.
    case people, adults, children, customers, booking, cancelled, refund, rejected, points, candies
    /// The user as one of the travellers: `me and 2 children`.
    case speaker
    /// A group whose size follows: `a family of 4`, `somos 4`.
    case party
    /// What the user has or may do: `do I`, `puedo`. The statistics have no such information.
    case user
    /// A verb that may be a command, such as `book` or `cancel`. The assistant never executes commands.
    case imperative

    // The business.
    /// Money that the airline received.
    case revenue
    case selling
    /// A generic verb whose meaning depends on its object: `make`, `generar`.
    case making
    /// A payment, which is revenue only if a customer pays.
    case paying
    case opinion, complaining, saying, recommendation

    // Comparisons and groups.
    case comparison, most, least, favourite, average, day, week, month

    // The future, and advice.
    case next, expectation, will, shouldDo, supply, adjusting, advice
}

/// The meaning of the preposition that precedes a term, independent of its language.
enum Preposition: Sendable {
    /// `to`, `a`
    case to
    /// `for`, `para`
    case toward
    case of, within
    case from, with, without, per

    /// The prepositions that do not modify a term's meaning unless a topic interprets them. A topic must explicitly
    /// account for any other preposition.
    static let neutral: Set<Preposition?> = [nil, .to, .toward, .of, .within]

    /// Looks up a normalized word. Returns nil if the word is not a known preposition.
    init?(_ word: String) {
        guard let preposition = Self.words[word] else { return nil }
        self = preposition
    }

    private static let words = Dictionary(
        uniqueKeysWithValues: [
            Preposition.to: "to into a al hasta",
            .toward: "for towards toward para pa hacia rumbo",
            .of: "of about de del sobre",
            .within: "in on at during over en durante",
            .from: "from desde",
            .with: "with including plus con incluyendo",
            .without: "without no not nor dont excluding before sin ni",
            .per: "per by each every por cada segun",
        ].flatMap { preposition, names in names.entries.map { ($0, preposition) } })
}
