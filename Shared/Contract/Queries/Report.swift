/// The reply to `query.report`: statistics of the confirmed bookings that are not cancelled.
///
/// A booking counts on the day of its outcome, and a cancellation is subtracted from the day of the confirmation. For
/// accounting, use ``sold`` and ``refunded``, which do not change after a period has ended. Amounts are in minor units
/// of ``currency``, and no number is negative.
public struct Report: Codable, Sendable, Equatable {
    /// The candies that the children among the passengers have received.
    public struct Candies: Codable, Sendable, Equatable {
        /// The number of candies.
        public var count: Int
        /// The cost of all these candies, in minor units.
        public var cost: Int

        /// Creates the totals, which are zero by default.
        public init(count: Int = 0, cost: Int = 0) {
            self.count = count
            self.cost = cost
        }
    }

    /// The statistics of one destination.
    public struct Line: Codable, Sendable, Equatable {
        /// The destination's name, normalised to Unicode NFC.
        public var destination: String
        /// The number of confirmed, uncancelled bookings to the destination.
        public var bookings: Int
        /// The sum of these bookings' total prices, in minor units.
        public var collected: Int
        /// The sum of these bookings' taxes and pet taxes, in minor units.
        public var tax: Int

        /// Creates the statistics of a destination, which are zero by default.
        public init(destination: String, bookings: Int = 0, collected: Int = 0, tax: Int = 0) {
            self.destination = destination
            self.bookings = bookings
            self.collected = collected
            self.tax = tax
        }
    }

    /// A number of bookings, and the sums of their total prices, taxes and pet fees.
    public struct Sales: Codable, Sendable, Equatable {
        /// The number of bookings.
        public var count: Int
        /// The sum of the bookings' total prices, in minor units.
        public var amount: Int
        /// The taxes in ``amount``, without pet fees; nil if release 2.0 has answered, or has counted some of these
        /// bookings and their taxes have not been added yet.
        public var tax: Int?
        /// The pet fees in ``amount``; nil if ``tax`` is nil.
        public var petTax: Int?

        /// Creates the totals, which are zero by default, with unknown taxes and pet fees.
        public init(count: Int = 0, amount: Int = 0) {
            self.count = count
            self.amount = amount
        }

        /// Creates the totals with their taxes and pet fees.
        public init(count: Int, amount: Int, tax: Int, petTax: Int) {
            self.init(count: count, amount: amount)
            self.tax = tax
            self.petTax = petTax
        }

        private enum CodingKeys: String, CodingKey {
            case count
            case amount
            case tax
            case petTax = "pet_tax"
        }
    }

    /// The statistics of one publisher.
    public struct PublisherLine: Codable, Sendable, Equatable {
        /// The publisher's name, as in ``BookingOutcome/publisher``.
        public var publisher: String
        /// The number of the publisher's confirmed, uncancelled bookings.
        public var bookings: Int
        /// The sum of these bookings' total prices, in minor units.
        public var collected: Int

        /// Creates the statistics of a publisher, which are zero by default.
        public init(publisher: String, bookings: Int = 0, collected: Int = 0) {
            self.publisher = publisher
            self.bookings = bookings
            self.collected = collected
        }
    }

    /// The key in ``rejections`` for the rejections that were counted without a reason.
    public static let unknownReason = "unknown"

    /// The first day of the period; nil unless this report is an element of ``periods``.
    public var from: Day?
    /// The last day of the period, which is included; nil unless this report is an element of ``periods``.
    public var to: Day?
    /// The number of bookings that are confirmed and not cancelled.
    public var bookingsConfirmed = 0
    /// The number of rejected requests, including invalid requests.
    public var bookingsRejected = 0
    /// The number of bookings that were confirmed and then cancelled.
    public var bookingsCancelled = 0
    /// The value still booked: the sum of the total prices, in minor units. Later cancellations reduce it.
    public var totalCollected = 0
    /// The taxes and pet fees in ``totalCollected``, in minor units. Later cancellations reduce them.
    public var taxCollected = 0
    /// The sum of the promotion's discounts, in minor units.
    public var discounts = 0
    /// The number of bookings with a pet.
    public var pets = 0
    /// The number of passengers younger than 12.
    public var infants = 0
    /// The number of bookings with the promotion.
    public var promotions = 0
    /// The number and the cost of the bookings' candies.
    public var candies = Candies()
    /// The loyalty points that were awarded and not revoked.
    public var loyaltyPoints = 0
    /// The bookings that were confirmed on the report's days, including those that were cancelled later; nil if the
    /// query has no dates.
    public var sold: Sales?
    /// The bookings that were cancelled on the report's days, whenever they were sold; nil if the query has no dates.
    public var refunded: Sales?
    /// The statistics of passengers' comments, which count on the day of the comment; nil if there are no comments.
    public var comments: CommentFigures?
    /// The number of e-mail addresses that have had a confirmed booking; nil if the query has a filter.
    public var customers: Int?
    /// The destination with the most bookings; nil if there is none, or if the query has a filter.
    public var preferredDestination: String?
    /// The destinations in descending order of bookings, and then by name; empty in an element of ``periods``.
    public var destinations: [Line] = []
    /// The number of rejections for each reason code; nil if there are none, and in an element of ``periods``.
    public var rejections: [String: Int]?
    /// The publishers with the most bookings, in descending order of bookings, and then by name; nil if there are none,
    /// and in an element of ``periods``.
    public var publishers: [PublisherLine]?
    /// The ISO 4217 code of the amounts' currency.
    public var currency = Contract.currency
    /// True while the statistics are incomplete, because they are being rebuilt or lag behind the bookings;
    /// otherwise nil.
    public var rebuilding: Bool?
    /// The statistics of each day, week or month, oldest first; nil unless the query sets ``ReportQuery/by``.
    public var periods: [Report]?

    /// Creates a report with zero counts in the default currency.
    public init() {}

    /// Sorts ``destinations`` in descending order of bookings, and then by the code points of their names.
    public mutating func sortDestinations() {
        destinations.sort { left, right in
            left.bookings != right.bookings
                ? left.bookings > right.bookings
                : left.destination.utf8.lexicographicallyPrecedes(right.destination.utf8)
        }
    }

    private enum CodingKeys: String, CodingKey {
        case from
        case to
        case bookingsConfirmed = "bookings_confirmed"
        case bookingsRejected = "bookings_rejected"
        case bookingsCancelled = "bookings_cancelled"
        case totalCollected = "total_collected"
        case taxCollected = "tax_collected"
        case discounts
        case pets
        case infants
        case promotions
        case candies
        case loyaltyPoints = "loyalty_points"
        case sold
        case refunded
        case comments
        case customers
        case preferredDestination = "preferred_destination"
        case destinations
        case rejections
        case publishers
        case currency
        case rebuilding
        case periods
    }

    /// Decodes a report or a period. A period gets no destinations and the default currency, because its JSON has
    /// neither.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        from = try container.decodeIfPresent(Day.self, forKey: .from)
        to = try container.decodeIfPresent(Day.self, forKey: .to)
        bookingsConfirmed = try container.decode(Int.self, forKey: .bookingsConfirmed)
        bookingsRejected = try container.decode(Int.self, forKey: .bookingsRejected)
        bookingsCancelled = try container.decode(Int.self, forKey: .bookingsCancelled)
        totalCollected = try container.decode(Int.self, forKey: .totalCollected)
        taxCollected = try container.decode(Int.self, forKey: .taxCollected)
        discounts = try container.decode(Int.self, forKey: .discounts)
        pets = try container.decode(Int.self, forKey: .pets)
        infants = try container.decode(Int.self, forKey: .infants)
        promotions = try container.decode(Int.self, forKey: .promotions)
        candies = try container.decode(Candies.self, forKey: .candies)
        loyaltyPoints = try container.decode(Int.self, forKey: .loyaltyPoints)
        sold = try container.decodeIfPresent(Sales.self, forKey: .sold)
        refunded = try container.decodeIfPresent(Sales.self, forKey: .refunded)
        comments = try container.decodeIfPresent(CommentFigures.self, forKey: .comments)
        customers = try container.decodeIfPresent(Int.self, forKey: .customers)
        preferredDestination = try container.decodeIfPresent(String.self, forKey: .preferredDestination)
        destinations = try container.decodeIfPresent([Line].self, forKey: .destinations) ?? []
        rejections = try container.decodeIfPresent([String: Int].self, forKey: .rejections)
        publishers = try container.decodeIfPresent([PublisherLine].self, forKey: .publishers)
        currency = try container.decodeIfPresent(String.self, forKey: .currency) ?? Contract.currency
        rebuilding = try container.decodeIfPresent(Bool.self, forKey: .rebuilding)
        periods = try container.decodeIfPresent([Report].self, forKey: .periods)
    }

    /// Encodes a report, or only the totals for a period. If the report has ``customers``, a missing
    /// ``preferredDestination`` is encoded as `null` instead of being omitted.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encodeIfPresent(from, forKey: .from)
        try container.encodeIfPresent(to, forKey: .to)
        try container.encode(bookingsConfirmed, forKey: .bookingsConfirmed)
        try container.encode(bookingsRejected, forKey: .bookingsRejected)
        try container.encode(bookingsCancelled, forKey: .bookingsCancelled)
        try container.encode(totalCollected, forKey: .totalCollected)
        try container.encode(taxCollected, forKey: .taxCollected)
        try container.encode(discounts, forKey: .discounts)
        try container.encode(pets, forKey: .pets)
        try container.encode(infants, forKey: .infants)
        try container.encode(promotions, forKey: .promotions)
        try container.encode(candies, forKey: .candies)
        try container.encode(loyaltyPoints, forKey: .loyaltyPoints)
        try container.encodeIfPresent(sold, forKey: .sold)
        try container.encodeIfPresent(refunded, forKey: .refunded)
        try container.encodeIfPresent(comments, forKey: .comments)
        if from != nil { return }
        if let customers {
            try container.encode(customers, forKey: .customers)
            try container.encode(preferredDestination, forKey: .preferredDestination)
        }
        try container.encode(destinations, forKey: .destinations)
        try container.encodeIfPresent(rejections, forKey: .rejections)
        try container.encodeIfPresent(publishers, forKey: .publishers)
        try container.encode(currency, forKey: .currency)
        try container.encodeIfPresent(rebuilding, forKey: .rebuilding)
        try container.encodeIfPresent(periods, forKey: .periods)
    }
}

extension Report {
    /// The taxes of the period as in the ledger, without pet fees: those of the sales minus those of the refunds. Nil
    /// if the report has no dates, or if a part is unknown.
    package var netTax: Int? { net(\.tax) }

    /// Like ``netTax``, for the pet fees.
    package var netPetTax: Int? { net(\.petTax) }

    private func net(_ part: (Sales) -> Int?) -> Int? {
        guard let sold = sold.flatMap(part), let refunded = refunded.flatMap(part) else { return nil }
        return sold - refunded
    }
}
