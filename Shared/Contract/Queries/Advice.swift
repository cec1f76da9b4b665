/// The query `query.advice`.
public struct AdviceQuery: TableMessage {
    /// ``Advice/next`` of the page before; nil for the first page.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(after: String? = nil) { self.after = after }

    /// Its fields.
    public static let fields = [MessageField("after", \Self.after, Rules.numericCursor)]
}

/// The reply to `query.advice`. No advice is carried out automatically.
public struct Advice: Codable, Sendable, Equatable {
    /// The candies to have for the coming days.
    public struct Candies: Codable, Sendable, Equatable {
        /// How many days they are for.
        public let days: Int
        /// How many: enough in nine of ten cases.
        public let buy: Int
        /// What they cost, in minor units.
        public let cost: Int

        /// Candies for some days.
        public init(days: Int, buy: Int, cost: Int) {
            self.days = days
            self.buy = buy
            self.cost = cost
        }
    }

    /// What to do about the fare of a destination.
    public enum Kind: String, Codable, Sendable, CaseIterable {
        /// Fewer bookings than usual are expected.
        case promotion
        /// More bookings than usual are expected.
        case raise
        /// About as many as usual are expected, or too little is known.
        case keep
    }

    /// The advice for one destination.
    public struct Fare: Codable, Sendable, Equatable {
        /// Its name, in NFC.
        public let destination: String
        /// What to do.
        public let advice: Kind
        /// The bookings that are expected, to one decimal.
        public let expected: Double
        /// The average for the same number of days over the last year, or over the history if that is shorter; to one
        /// decimal.
        public let usual: Double
        /// A sentence with the numbers that the advice rests on.
        public let why: String

        /// An advice; rounds the statistics.
        public init(destination: String, advice: Kind, expected: Double, usual: Double, why: String) {
            self.destination = destination
            self.advice = advice
            self.expected = (expected * 10).rounded() / 10
            self.usual = (usual * 10).rounded() / 10
            self.why = why
        }
    }

    /// The candies to buy.
    public let candies: Candies
    /// By name.
    public let fares: [Fare]
    /// Asks for the next page of fares, as `after`; absent on the last page.
    public let next: String?
    /// True while the statistics are being rebuilt; else absent.
    public let rebuilding: Bool?

    /// Advice for the coming days.
    public init(candies: Candies, fares: [Fare], next: String? = nil, rebuilding: Bool? = nil) {
        self.candies = candies
        self.fares = fares
        self.next = next
        self.rebuilding = rebuilding
    }
}
