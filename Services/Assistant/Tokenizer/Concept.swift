/// What a word or a phrase is about.
enum Concept: Sendable {
    // What is asked for.
    /// How much.
    case amount
    /// How many.
    case number
    case how, when, place, list, status, summary, total

    // Prices.
    case price, base, tax, pet, promotion, saving, cheapest, mostExpensive
    /// One kind of pet. The statistics don't tell them apart.
    case species
    /// Taking something along.
    case bringing

    // Flights.
    case flight, ticket, seats, full, available, departure, travel, destinations, first
    /// A noun of travel, which may also name what is sold.
    case journey

    // People and what they do.
    case people, adults, children, customers, booking, cancelled, refund, rejected, points, candies
    /// The asker as one of the travellers: `me and 2 children`.
    case speaker
    /// Those whose number follows: `a family of 4`, `somos 4`.
    case party
    /// What the asker has or may do: `do I`, `puedo`. The statistics don't know that.
    case user
    /// A verb that may tell the assistant to do something, which it never does.
    case imperative

    // The business.
    /// Money that came in.
    case revenue
    case selling
    /// A verb whose object gives the meaning: `make`, `generar`.
    case making
    /// Money that somebody gives. It came in only if that is a customer.
    case paying
    case opinion, complaining, saying, recommendation

    // Comparisons and groups.
    case comparison, most, least, favourite, average, day, week, month

    // What comes.
    case next, expectation, will, shouldDo, supply, adjusting, advice
}

/// How a preposition ties a term to the rest of the question.
enum Preposition: Sendable {
    /// `to`, `a`
    case to
    /// `for`, `para`
    case toward
    case of, within
    case from, with, without, per

    /// The links that change nothing unless a topic gives them a meaning. Every other one must be read.
    static let neutral: Set<Preposition?> = [nil, .to, .toward, .of, .within]

    /// The link that a word begins.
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
