/// The query `query.quote`, which asks what a booking would cost, and whether its flight can be booked at present. It
/// reserves nothing. The reply is a ``Quote``.
///
/// The JSON has the form of a `booking.request` in which only the destination is required. Any other fields of a
/// request, except `request_id`, are validated if they are present, and `hold_id` is refused.
public struct QuoteRequest: TableMessage {
    /// The name of a registered destination, which is case-sensitive.
    public var destination = ""
    /// Whether to include the pet tax.
    public var hasPet = false
    /// Whether to deduct the promotion.
    public var hasPromotion = false
    /// The id of the flight to price and check; nil uses the destination's fare, and checks no flight.
    public var flightID: String?
    /// The size of the party, 1 to 50; nil means 1. All seats of a party cost what the last of them costs.
    public var seats: Int?
    /// The number of seats on the same flight that the party gives up in a ``TripExchange``, 0 to 50. They do not count
    /// in the flight's load.
    public var replacedSeats: Int?

    /// Creates an empty query. Set ``destination`` before you send it.
    public init() {}

    /// Creates a query for the price of one seat to a destination, or on one flight if `flightID` is set.
    public init(destination: String, hasPet: Bool = false, hasPromotion: Bool = false, flightID: String? = nil) {
        self.destination = destination
        self.hasPet = hasPet
        self.hasPromotion = hasPromotion
        self.flightID = flightID
    }

    package static let fields =
        [
            MessageField("destination", required: \Self.destination, Rules.destination),
            MessageField("has_pet", withDefault: \Self.hasPet, Rules.option, "Whether the passenger takes a pet."),
            MessageField(
                "has_promotion", withDefault: \Self.hasPromotion, Rules.option,
                "Whether the passenger claims the promotion."),
            MessageField(
                "flight_id", \Self.flightID, Rules.flightID,
                "If given, the reply also says whether this flight could be booked now. null counts as absent."),
        ] + partyFields

    private static let partyFields = [
        MessageField(
            "seats", \Self.seats, .integer(BookingGroup.sizes),
            """
            The size of the party, by default 1. The reply has the price of one of its seats, which all cost what the \
            last of them costs.
            """),
        MessageField(
            "replaced_seats", \Self.replacedSeats, .integer(0...BookingGroup.sizes.upperBound),
            """
            The seats on the same flight that the party gives up in a trip.exchange. They do not count in the flight's \
            load.
            """),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if the destination is missing, or if a field other than `request_id` is invalid.
    package static func read(_ body: [UInt8]) throws(CommandError) -> QuoteRequest {
        var fields = try Fields.of(body, named: BookingRequest.fieldNames + partyFields.map(\.name))
        var party = QuoteRequest()
        for field in partyFields { field.read(&fields, &party) }
        if BookingRequest(&fields).holdID != nil {
            fields.report("hold_id", "is not allowed: the reply to seats.hold has the held price", .notAllowed)
        }
        var problems = fields.problems.filter { problem in
            // Only the destination is required, and `request_id` is not validated at all.
            if problem.field == "destination" { return true }
            return problem.field != "request_id" && problem.code != .missing
        }
        problems += fields.unknown
        guard problems.isEmpty else { throw .invalid(problems) }
        return QuoteRequest(&fields)
    }

    package static var schema: JSONSchema {
        let others = BookingRequest.fieldSchemas.filter { !(fieldNames + ["request_id", "hold_id"]).contains($0.name) }
        let noEffect = "Has no effect on the quote."
        let id = FieldSchema(
            "request_id", neverNull: [:], "Has no effect, so that the body of a request can be sent as it is.")
        let meanings = ["email": noEffect, "expected_total": noEffect, "unless_seated": noEffect]
        let description = """
            Get the price of a booking without making it. The body is a booking.request without hold_id, and with the \
            size of the party. Only the destination is required; other fields are checked if they are present.
            """
        return JSONSchema.object(fieldSchemas + others.map { $0.with(.optional) }.describing(meanings) + [id])
            .merging(["description": description])
    }
}

/// The reply to `query.quote`: the current price of one seat. The price is not guaranteed; a ``SeatHold`` guarantees
/// it.
public struct Quote: Codable, Sendable, Equatable {
    /// The destination's name, normalised to Unicode NFC.
    public let destination: String
    /// The fare before discount and taxes, in minor units.
    public let baseFare: Int
    /// The promotion's discount in minor units; 0 without the promotion.
    public let discount: Int
    /// The tax without the pet tax, in minor units.
    public let tax: Int
    /// The pet tax in minor units; 0 without a pet.
    public let petTax: Int
    /// The amount to pay, `baseFare − discount + tax + petTax`, in minor units.
    public let totalPrice: Int
    /// The sum of ``tax`` and ``petTax``; nil in the replies of releases that lack this field.
    public let taxes: Int?
    /// The ISO 4217 code of the amounts' currency.
    public package(set) var currency: String
    /// The flight id from the query; nil if the query had none.
    public let flightID: String?
    /// Why a booking on the flight would be rejected at present; nil if it would be accepted.
    public let reason: BookingOutcome.Reason?

    /// Creates a quote in the default currency. Set `reason` if the flight cannot be booked.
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
        self.reason = reason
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
        case reason
    }
}

/// The message `quote.fared`, with which booking-intake forwards a quote query to pricing, together with the
/// destination's fare and taxes.
package struct QuoteFared: Codable, Sendable, Equatable {
    /// The destination's name, normalised to Unicode NFC.
    package let destination: String
    /// Whether the price includes the pet tax.
    package let hasPet: Bool
    /// Whether the promotion's discount applies.
    package let hasPromotion: Bool
    /// The destination's fare before discount and taxes, in minor units.
    package let baseFare: Int
    /// The destination's tax, in minor units.
    package let tax: Int
    /// The destination's pet tax in minor units, even if ``hasPet`` is false.
    package let petTax: Int
    /// The ISO 4217 code of the amounts' currency.
    package let currency: String?

    /// Combines a query with the current fare and taxes of its destination.
    package init(_ request: QuoteRequest, _ fares: Destination) {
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

    /// The price that results from the amounts, the pet and the promotion.
    package var price: Price {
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
