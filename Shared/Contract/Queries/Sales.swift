/// The query `query.sales`, which lists the ledger of sales and refunds in pages, oldest first. The reply is a
/// ``SalesList``.
public struct SalesQuery: TableMessage {
    /// Selects the entries of this day or later, in the installation's `REPORT_TIME_ZONE`. Set it together with ``to``,
    /// or leave both nil.
    public var from: Day?
    /// The last day of the range that begins with ``from``. This day is included.
    public var to: Day?
    /// Selects the bookings whose current flight departs on this day or later, in the time zone of its origin. Set it
    /// together with ``departsTo``, or leave both nil.
    public var departsFrom: Day?
    /// The last day of the range that begins with ``departsFrom``. This day is included.
    public var departsTo: Day?
    /// Selects the bookings of this publisher; nil selects all. A publisher name in the routing key overrides it.
    public var publisher: String?
    /// Selects the bookings to this destination; nil selects all except the test destinations.
    public var destination: String?
    /// The cursor of the page to fetch: ``SalesList/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for the first page of the whole ledger.
    public init() {}

    /// Creates a query for a page of the entries on these days, or on all days if `days` is nil.
    public init(days: ClosedRange<Day>?, after: String? = nil) {
        from = days?.lowerBound
        to = days?.upperBound
        self.after = after
    }

    /// The days from ``from`` to ``to``; nil if either is nil, or if they are in the wrong order.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// The days from ``departsFrom`` to ``departsTo``; nil if either is nil, or if they are in the wrong order.
    public var departureDays: ClosedRange<Day>? { Day.range(departsFrom, departsTo) }

    package static let fields = [
        MessageField(
            from: \Self.from, to: \.to,
            "Only the sales and refunds of this day or later. Without a range, the reply has the whole ledger."),
        MessageField(
            prefix: "departs_", from: \Self.departsFrom, to: \.departsTo,
            "Selects the bookings whose current flight departs on this day or later, in the time zone of its origin."),
        MessageField(
            "publisher", \Self.publisher, Rules.publisher,
            "Only the bookings of this publisher. A publisher's name in the routing key overrides it."),
        MessageField("destination", \Self.destination, Rules.destination, "Only the bookings to this destination."),
        MessageField("after", \Self.after, LedgerCursor.rule),
    ]
}

/// A sale or a refund in the ledger. It contains no personal data. Amounts are in minor units, and negative in a
/// refund.
public struct LedgerEntry: Codable, Sendable, Equatable {
    /// The kind of a ledger entry.
    public enum Kind: String, Codable, Sendable, CaseIterable {
        /// The booking was confirmed.
        case sale
        /// The booking was cancelled, or replaced by an exchange.
        case refund
    }

    /// The time of the confirmation or the cancellation.
    public let at: Timestamp
    /// Whether the entry is a sale or a refund.
    public let kind: Kind
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// The destination's name, normalised to Unicode NFC.
    public let destination: String
    /// The fare before discount and taxes, in minor units; negative in a refund.
    public let baseFare: Int
    /// The promotion's discount in minor units; negative in a refund, and 0 without the promotion.
    public let discount: Int
    /// The tax without the pet tax, in minor units; negative in a refund.
    public let tax: Int
    /// The pet tax in minor units; negative in a refund, and 0 without a pet.
    public let petTax: Int
    /// The total, `baseFare − discount + tax + petTax`, in minor units; negative in a refund.
    public let totalPrice: Int
    /// The publisher that requested the booking; nil if release 0.1 has stored the booking.
    public var publisher: String?
    /// The id of the booking's group; nil if the booking has no group.
    public var groupID: String?
    /// The id of the booking's current flight; nil if the booking has no flight.
    public var flightID: String?
    /// The origin of the booking's current flight; nil if there is none.
    public var origin: String?
    /// The current departure time of that flight; nil if the booking has no flight.
    public var departsAt: Timestamp?
    /// The IANA name of the origin's time zone; nil if none is set.
    public var originTimeZone: String?
    /// In the sale of an exchange, the request id of the replaced booking; otherwise nil.
    public var replaces: String?
    /// In a refund, `exchanged` or `flight_cancelled`; nil for a requested cancellation, and in a sale.
    public var reason: BookingOutcome.Reason?
    /// In a refund, the request id of the booking that has replaced this booking; otherwise nil.
    public var replacedBy: String?
    /// The sender that caused the sale or the cancellation, as in ``HistoryStep/by``. A publisher sees only its own
    /// name.
    public var by: String?
    /// True in a sale that was backfilled with a ``BookingRecord``; otherwise nil.
    public var recorded: Bool?

    /// Whether the entry is the sale or the refund of an exchange. Such a refund is credited to the new booking, and
    /// not paid back. The refund for a cancelled flight is never an exchange, even if the passenger is rebooked later.
    public var isExchange: Bool { replaces != nil || reason == .exchanged }

    /// Creates an entry whose optional properties are nil. Pass the booking's positive price: the amounts are negated
    /// for a refund.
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

/// The reply to `query.sales`: one page of the ledger.
public struct SalesList: Codable, Sendable, Equatable {
    /// The sales and refunds of this page, oldest first. A page may be empty although further pages follow.
    public let sales: [LedgerEntry]
    /// The ISO 4217 code of the amounts' currency.
    public let currency: String
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(sales: [LedgerEntry], currency: String, next: String?) {
        self.sales = sales
        self.currency = currency
        self.next = next
    }
}
