/// The query `query.advice`, which asks for recommendations on candy purchases and fares. The reply is an ``Advice``.
public struct AdviceQuery: TableMessage {
    /// The cursor of the page to fetch: ``Advice/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for the first page.
    public init() {}

    /// Creates a query for the page at this cursor, or for the first page if `after` is nil.
    public init(after: String? = nil) { self.after = after }

    package static let fields = [MessageField("after", \Self.after, Rules.numericCursor)]
}

/// The reply to `query.advice`. No recommendation is applied automatically.
public struct Advice: Codable, Sendable, Equatable {
    /// The recommended purchase of candies for the coming days.
    public struct Candies: Codable, Sendable, Equatable {
        /// The number of days that the purchase covers.
        public let days: Int
        /// The number of candies that covers the demand with 90 % probability.
        public let buy: Int
        /// The cost of these candies, in minor units.
        public let cost: Int

        /// Creates a recommendation to buy `buy` candies for `days` days, at a total of `cost` minor units.
        public init(days: Int, buy: Int, cost: Int) {
            self.days = days
            self.buy = buy
            self.cost = cost
        }
    }

    /// The recommended action for a destination's fare.
    public enum Kind: String, Codable, Sendable, CaseIterable {
        /// Offer a promotion, because fewer bookings than usual are expected.
        case promotion
        /// Raise the fare, because more bookings than usual are expected.
        case raise
        /// Keep the fare, because the usual number of bookings is expected, or because there is too little data.
        case keep
    }

    /// The recommendation for one destination's fare, and the numbers on which it is based.
    public struct Fare: Codable, Sendable, Equatable {
        /// The destination's name, normalised to Unicode NFC.
        public let destination: String
        /// Whether to offer a promotion, raise the fare or keep it.
        public let advice: Kind
        /// The expected number of bookings, rounded to one decimal.
        public let expected: Double
        /// The average number of bookings in a period of the same length, rounded to one decimal. The average covers
        /// the last year, or the available part of it.
        public let usual: Double
        /// A sentence for people that explains the recommendation with its numbers.
        public let why: String

        /// Creates a recommendation, and rounds `expected` and `usual` to one decimal.
        public init(destination: String, advice: Kind, expected: Double, usual: Double, why: String) {
            self.destination = destination
            self.advice = advice
            self.expected = (expected * 10).rounded() / 10
            self.usual = (usual * 10).rounded() / 10
            self.why = why
        }
    }

    /// The recommended purchase of candies.
    public let candies: Candies
    /// The recommendations for the destinations of this page, sorted by name.
    public let fares: [Fare]
    /// The cursor of the next page of fares. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?
    /// True while the statistics are incomplete, because they are being rebuilt or lag behind the bookings;
    /// otherwise nil.
    public let rebuilding: Bool?

    /// Creates a page of recommendations. Omit `next` for the last page.
    public init(candies: Candies, fares: [Fare], next: String? = nil, rebuilding: Bool? = nil) {
        self.candies = candies
        self.fares = fares
        self.next = next
        self.rebuilding = rebuilding
    }
}
