/// The query `query.sales`: the ledger of sales and refunds, oldest first, in pages.
public struct SalesQuery: TableMessage {
    /// Only entries of this day or later. It is set exactly when ``to`` is.
    public var from: Day?
    /// Only up to this day, which is included.
    public var to: Day?
    /// Only the bookings of this publisher; nil for all.
    public var publisher: String?
    /// Only the bookings to this destination; nil for all except the test destinations.
    public var destination: String?
    /// ``SalesList/next`` of the previous page; nil for the first page.
    public var after: String?

    /// Asks for the whole ledger.
    public init() {}

    /// Asks for a page of some days.
    public init(days: ClosedRange<Day>?, after: String? = nil) {
        from = days?.lowerBound
        to = days?.upperBound
        self.after = after
    }

    /// The days asked for; nil for all.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// The fields of the message.
    public static let fields = [
        MessageField(from: \Self.from, to: \.to),
        MessageField("publisher", \Self.publisher, Rules.publisher),
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField("after", \Self.after, LedgerCursor.rule),
    ]
}

/// A row of the ledger. It has no personal data. Amounts are in minor units, and negative in a refund.
public struct LedgerEntry: Codable, Sendable, Equatable {
    /// What happened to the booking.
    public enum Kind: String, Codable, Sendable, CaseIterable {
        /// The confirmation.
        case sale
        /// The cancellation.
        case refund
    }

    /// The time of the confirmation or the cancellation.
    public let at: Timestamp
    /// A sale or a refund.
    public let kind: Kind
    /// The booking's number.
    public let bookingNumber: Int
    /// The booking's request.
    public let requestID: String
    /// In NFC.
    public let destination: String
    /// The fare before the discount.
    public let baseFare: Int
    /// What a promotion has deducted.
    public let discount: Int
    /// The tax without the pet tax.
    public let tax: Int
    /// 0 without a pet.
    public let petTax: Int
    /// `base_fare − discount + tax + pet_tax`
    public let totalPrice: Int
    /// Who requested the booking; absent if release 0.1 has stored the booking.
    public var publisher: String?
    /// The booking's group.
    public var groupID: String?
    /// The booking's current flight.
    public var flightID: String?
    /// The origin of that flight.
    public var origin: String?
    /// The current departure of that flight.
    public var departsAt: Timestamp?
    /// The IANA name of the origin's time zone, if one is set.
    public var originTimeZone: String?
    /// In the sale of an exchange: the `request_id` of the replaced booking.
    public var replaces: String?
    /// In a refund: `exchanged` or `flight_cancelled`; absent for a requested cancellation.
    public var reason: String?
    /// In the refund of an exchange: the `request_id` of the new booking.
    public var replacedBy: String?
    /// Who made the sale or the cancellation, as in the booking's history. A publisher sees only its own name.
    public var by: String?
    /// True in a sale that another system has made, and `booking.record` has brought in; otherwise absent.
    public var recorded: Bool?

    /// Whether the row is one half of an exchange. Its refund is credited to the new booking, and not paid back.
    public var isExchange: Bool { replaces != nil || replacedBy != nil }

    /// An entry without its optional fields.
    /// - Parameter price: what the booking has cost. A refund negates the amounts.
    public init(at: Timestamp, kind: Kind, bookingNumber: Int, requestID: String, destination: String, price: Price) {
        let sign = kind == .sale ? 1 : -1
        self.at = at
        self.kind = kind
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.destination = destination
        baseFare = sign * price.baseFare
        discount = sign * price.discount
        tax = sign * price.tax
        petTax = sign * price.petTax
        totalPrice = sign * price.total
    }

    private enum CodingKeys: String, CodingKey {
        case at, kind
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case destination
        case baseFare = "base_fare"
        case discount, tax
        case petTax = "pet_tax"
        case totalPrice = "total_price"
        case publisher
        case groupID = "group_id"
        case flightID = "flight_id"
        case origin
        case departsAt = "departs_at"
        case originTimeZone = "origin_time_zone"
        case replaces, reason, by, recorded
        case replacedBy = "replaced_by"
    }
}

/// The reply to `query.sales`.
public struct SalesList: Codable, Sendable, Equatable {
    /// Oldest first. A page may be empty although further pages follow.
    public let sales: [LedgerEntry]
    /// ISO 4217.
    public let currency: String
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(sales: [LedgerEntry], currency: String, next: String?) {
        self.sales = sales
        self.currency = currency
        self.next = next
    }
}
