/// The event `booking.accepted`, which reports that a request is stored and pending, and has taken its seat. It
/// contains what pricing needs, and no personal data.
package struct BookingAccepted: Event {
    /// The event's name, `booking.accepted`.
    package private(set) var event = RoutingKey.bookingAccepted
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    package var eventID: String
    /// The time at which booking-intake accepted the request.
    package let occurredAt: Timestamp
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    package let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    package let requestID: String
    /// The destination's name, normalised to Unicode NFC.
    package let destination: String
    /// Whether the passenger travels with a pet.
    package let hasPet: Bool
    /// Whether the promotion's discount applies.
    package let hasPromotion: Bool
    /// The fare that applied when the request was accepted, in minor units.
    package let baseFare: Int
    /// The tax that applied when the request was accepted, in minor units.
    package let tax: Int
    /// The pet tax that applied when the request was accepted, in minor units; 0 without a pet.
    package let petTax: Int
    /// The promotion's discount in minor units; nil without the promotion, and for the standard 10 %.
    package var discount: Int?
    /// The ISO 4217 code of the amounts' currency.
    package var currency: String

    /// Creates the event in the default currency. `petTax` is replaced by 0 unless `hasPet` is true.
    package init(
        requestID: String, bookingNumber: Int, occurredAt: Timestamp, destination: String, hasPet: Bool,
        hasPromotion: Bool, baseFare: Int, tax: Int, petTax: Int
    ) {
        eventID = EventID.of(requestID, .accepted)
        self.occurredAt = occurredAt
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.destination = destination
        self.hasPet = hasPet
        self.hasPromotion = hasPromotion
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = hasPet ? petTax : 0
        currency = Contract.currency
    }

    /// The price that results from the amounts, the pet and the promotion.
    package var price: Price {
        FareAmounts(baseFare: baseFare, tax: tax, petTax: petTax, discount: discount)
            .price(hasPet: hasPet, hasPromotion: hasPromotion)
    }

    /// Whether the amounts are within ``Contract/amounts``, and the discount does not exceed the fare.
    package var isInRange: Bool {
        [baseFare, tax, petTax].allSatisfy(Contract.amounts.contains) && (0...baseFare).contains(discount ?? 0)
    }

    /// Decodes the event.
    package init(from decoder: any Decoder) throws {
        let members = try JSONMembers(decoder, keyedBy: CodingKeys.self)
        event = try members[.event]
        eventID = try members[.eventID]
        occurredAt = try members[.occurredAt]
        bookingNumber = try members[.bookingNumber]
        requestID = try members[.requestID]
        destination = try members[.destination]
        hasPet = try members[.hasPet]
        hasPromotion = try members[.hasPromotion]
        baseFare = try members[.baseFare]
        tax = try members[.tax]
        petTax = try members[.petTax]
        discount = try members[.discount]
        currency = try members[.currency]
    }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case destination
        case hasPet = "has_pet"
        case hasPromotion = "has_promotion"
        case baseFare = "base_fare"
        case tax
        case petTax = "pet_tax"
        case discount
        case currency
    }
}

/// The price of one booking and its components. All amounts are in minor units, which are hundredths of the currency.
public struct Price: Sendable, Equatable {
    /// The fare before discount and taxes.
    public let baseFare: Int
    /// The promotion's discount; 0 without the promotion.
    public let discount: Int
    /// The tax on the seat, without the pet tax.
    public let tax: Int
    /// The additional tax for a pet; 0 without a pet.
    public let petTax: Int
    /// The amount to pay: `baseFare − discount + tax + petTax`.
    public let total: Int

    /// Creates a price from its components, and computes the total. The amounts are not validated.
    public init(baseFare: Int, discount: Int, tax: Int, petTax: Int) {
        self.baseFare = baseFare
        self.discount = discount
        self.tax = tax
        self.petTax = petTax
        total = baseFare - discount + tax + petTax
    }

    /// Computes a price with the pet tax and the standard promotion of 10 % where they apply. The amounts are clamped
    /// to ``Contract/amounts``, so the total cannot overflow.
    ///
    /// A tariff can set another promotion. For the price that is charged, use a ``Quote`` or
    /// ``HoldAnswer/Leg/price(hasPet:hasPromotion:)``.
    public static func of(baseFare: Int, tax: Int, petTax: Int, hasPet: Bool, hasPromotion: Bool) -> Price {
        FareAmounts(baseFare: clamped(baseFare), tax: clamped(tax), petTax: clamped(petTax))
            .price(hasPet: hasPet, hasPromotion: hasPromotion)
    }

    private static func clamped(_ amount: Int) -> Int {
        min(max(amount, Contract.amounts.lowerBound), Contract.amounts.upperBound)
    }
}

/// The event `booking.priced`, with which pricing reports the price of an accepted request.
package struct BookingPriced: Event {
    /// The event's name, `booking.priced`.
    package private(set) var event = RoutingKey.bookingPriced
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    package var eventID: String
    /// The time at which the request was accepted. Using that time gives a repeated event the same bytes.
    package let occurredAt: Timestamp
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    package let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    package let requestID: String
    /// The fare before discount and taxes, in minor units.
    package let baseFare: Int
    /// The promotion's discount in minor units; 0 without the promotion.
    package let discount: Int
    /// The tax without the pet tax, in minor units.
    package let tax: Int
    /// The pet tax in minor units; 0 without a pet.
    package let petTax: Int
    /// The amount to pay, `baseFare − discount + tax + petTax`, in minor units.
    package let totalPrice: Int
    /// The ISO 4217 code of the amounts' currency.
    package let currency: String

    /// Creates the event for an accepted request, from which it takes its ids, time and currency.
    package init(_ accepted: BookingAccepted, price: Price) {
        eventID = EventID.of(accepted.requestID, .priced)
        occurredAt = accepted.occurredAt
        bookingNumber = accepted.bookingNumber
        requestID = accepted.requestID
        baseFare = price.baseFare
        discount = price.discount
        tax = price.tax
        petTax = price.petTax
        totalPrice = price.total
        currency = accepted.currency
        eventID = inEpoch(accepted.epoch).eventID
    }

    /// Whether the amounts are within ``Contract/amounts`` and add up to the total, and the discount does not exceed
    /// the fare.
    package var isInRange: Bool {
        [baseFare, discount, tax, petTax].allSatisfy(Contract.amounts.contains)
            && totalPrice == baseFare - discount + tax + petTax && discount <= baseFare
    }

    /// Decodes the event.
    package init(from decoder: any Decoder) throws {
        let members = try JSONMembers(decoder, keyedBy: CodingKeys.self)
        event = try members[.event]
        eventID = try members[.eventID]
        occurredAt = try members[.occurredAt]
        bookingNumber = try members[.bookingNumber]
        requestID = try members[.requestID]
        baseFare = try members[.baseFare]
        discount = try members[.discount]
        tax = try members[.tax]
        petTax = try members[.petTax]
        totalPrice = try members[.totalPrice]
        currency = try members[.currency]
    }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case baseFare = "base_fare"
        case discount
        case tax
        case petTax = "pet_tax"
        case totalPrice = "total_price"
        case currency
    }
}

/// The rules by which a confirmed booking earns loyalty points.
package enum Loyalty {
    /// The points that an e-mail address gets with its first confirmed booking. It keeps them if that booking is
    /// cancelled.
    package static let firstBookingBonus = 500

    /// Returns one point for each full 1,000,000 minor units of a total price. That is the default rate for Colombian
    /// pesos; an installation can have another rate.
    package static func points(forTotal total: Int) -> Int { points(forTotal: total, per: pointAmount(in: .cop)) }

    /// Returns one point for each full `amount` of a total price. The result is capped so that it stays within an
    /// event's limit when the bonus is added.
    package static func points(forTotal total: Int, per amount: Int) -> Int {
        min(total / amount, Contract.amounts.upperBound - firstBookingBonus)
    }

    /// The amount that earns a point, unless the installation sets another.
    package static func pointAmount(in currency: Currency) -> Int { currency == .cop ? 1_000_000 : 100 }
}

/// The age limit by which ``Report/infants`` counts passengers.
package enum Infant {
    /// Returns whether `age` is below 12 years. The age limit for candies is a separate setting.
    package static func isInfant(_ age: Int) -> Bool { age < 12 }
}
