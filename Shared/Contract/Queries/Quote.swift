/// The query `query.quote`: what a booking would cost, and whether its flight could be booked now.
///
/// Its body is a `booking.request` without `request_id`. Only the destination is required. The other fields are checked
/// by the same rules if they are present.
public struct QuoteRequest: TableMessage {
    /// In NFC.
    public var destination = ""
    /// False when absent.
    public var hasPet = false
    /// False when absent.
    public var hasPromotion = false
    /// The flight asked about; nil for none.
    public var flightID: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(destination: String, hasPet: Bool = false, hasPromotion: Bool = false, flightID: String? = nil) {
        self.destination = destination
        self.hasPet = hasPet
        self.hasPromotion = hasPromotion
        self.flightID = flightID
    }

    /// Its fields.
    public static let fields = [
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("has_pet", withDefault: \Self.hasPet, Rules.flag),
        MessageField("has_promotion", withDefault: \Self.hasPromotion, Rules.flag),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
    ]

    /// Reads a body; one wrong field makes it invalid.
    public static func read(_ body: [UInt8]) throws(CommandError) -> QuoteRequest {
        var fields = try Fields.of(body, named: BookingRequest.fieldNames)
        _ = BookingRequest(&fields)
        let problems = fields.problems.filter { problem in
            // Only the destination is required, and `request_id` is not validated at all.
            if problem.field == "destination" { return true }
            return problem.field != "request_id" && problem.code != .missing
        }
        guard problems.isEmpty else { throw .invalid(problems) }
        return QuoteRequest(&fields)
    }
}

/// The reply to `query.quote`; amounts in minor units of ``currency``.
public struct Quote: Codable, Sendable, Equatable {
    /// The destination, in NFC.
    public let destination: String
    /// The fare in force.
    public let baseFare: Int
    /// What the promotion takes off, 0 without it.
    public let discount: Int
    /// The tax in force.
    public let tax: Int
    /// 0 without a pet.
    public let petTax: Int
    /// base_fare − discount + tax + pet_tax.
    public let totalPrice: Int
    /// tax + pet_tax; nil in the reply of a version that didn't have it.
    public let taxes: Int?
    /// ISO 4217.
    public package(set) var currency: String
    /// The flight asked about; absent for none.
    public let flightID: String?
    /// Why a booking on the flight would be rejected now, as on the wire; absent if it would be accepted.
    public package(set) var rawReason: String?
    /// ``rawReason`` as a case. Nil means that the flight can be booked, so an unknown reason reads as
    /// `invalidRequest`. A quote never has that reason otherwise.
    public var reason: BookingOutcome.Reason? {
        rawReason.map { BookingOutcome.Reason(rawValue: $0) ?? .invalidRequest }
    }

    /// The quote of a price.
    public init(
        destination: String, price: Price, flightID: String? = nil, reason: BookingOutcome.Reason? = nil
    ) {
        self.destination = destination
        baseFare = price.baseFare
        discount = price.discount
        tax = price.tax
        petTax = price.petTax
        totalPrice = price.total
        taxes = price.tax + price.petTax
        currency = Contract.currency
        self.flightID = flightID
        rawReason = reason?.rawValue
    }

    private enum CodingKeys: String, CodingKey {
        case destination
        case baseFare = "base_fare"
        case discount
        case tax
        case petTax = "pet_tax"
        case totalPrice = "total_price"
        case taxes
        case currency
        case flightID = "flight_id"
        case rawReason = "reason"
    }
}

/// A quote query with the fare and taxes of its destination, from booking-intake to pricing.
public struct QuoteFared: Codable, Sendable, Equatable {
    /// The destination's name.
    public let destination: String
    /// Whether a pet comes along.
    public let hasPet: Bool
    /// Whether the promotion applies.
    public let hasPromotion: Bool
    /// In minor units.
    public let baseFare: Int
    /// In minor units.
    public let tax: Int
    /// In minor units, whether there is a pet or not.
    public let petTax: Int
    /// ISO 4217; absent if a release up to 0.5 has sent the query.
    public let currency: String?

    /// The query with the current fare and taxes.
    public init(_ request: QuoteRequest, _ fares: Destination) {
        destination = fares.destination
        hasPet = request.hasPet
        hasPromotion = request.hasPromotion
        baseFare = fares.baseFare
        tax = fares.tax
        petTax = fares.petTax
        currency = fares.currency
    }

    /// The reply to the query.
    package var quote: Quote {
        var quote = Quote(destination: destination, price: price)
        quote.currency = Currency(known: currency).code
        return quote
    }

    /// The price of such a booking.
    public var price: Price {
        Price.of(baseFare: baseFare, tax: tax, petTax: petTax, hasPet: hasPet, hasPromotion: hasPromotion)
    }

    private enum CodingKeys: String, CodingKey {
        case destination
        case hasPet = "has_pet"
        case hasPromotion = "has_promotion"
        case baseFare = "base_fare"
        case tax
        case petTax = "pet_tax"
        case currency
    }
}
