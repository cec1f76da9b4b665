/// The event `booking.accepted`: a request is stored and pending, and its seat taken. It carries what pricing needs,
/// and nothing of the passenger.
public struct BookingAccepted: Event {
    /// `booking.accepted`.
    public private(set) var event = RoutingKey.bookingAccepted
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When the request was accepted.
    public let occurredAt: Timestamp
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The request.
    public let requestID: String
    /// In NFC.
    public let destination: String
    /// Whether a pet comes along.
    public let hasPet: Bool
    /// Whether the promotion applies.
    public let hasPromotion: Bool
    /// The fare in force at the acceptance, in minor units.
    public let baseFare: Int
    /// The tax in force at the acceptance, in minor units.
    public let tax: Int
    /// The tax on the pet in force at the acceptance, in minor units; 0 without a pet.
    public let petTax: Int
    /// ISO 4217.
    public package(set) var currency: String

    /// The acceptance of a request; `petTax` is dropped without a pet.
    public init(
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

    /// The price of the booking.
    public var price: Price {
        Price.of(baseFare: baseFare, tax: tax, petTax: petTax, hasPet: hasPet, hasPromotion: hasPromotion)
    }

    /// Whether the amounts are possible.
    public var isInRange: Bool { [baseFare, tax, petTax].allSatisfy(Contract.amounts.contains) }

    /// Reads its members by ``JSONMembers``.
    public init(from decoder: any Decoder) throws {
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
        case currency
    }
}

/// The price of a booking, in minor units.
public struct Price: Sendable, Equatable {
    /// The fare before the discount.
    public let baseFare: Int
    /// 10 % of the fare with the promotion, rounded half up; else 0.
    public let discount: Int
    /// The tax.
    public let tax: Int
    /// The tax on the pet, 0 without one.
    public let petTax: Int
    /// base fare − discount + tax + pet tax.
    public let total: Int

    /// The price that these parts make. Nothing is checked.
    public init(baseFare: Int, discount: Int, tax: Int, petTax: Int) {
        self.baseFare = baseFare
        self.discount = discount
        self.tax = tax
        self.petTax = petTax
        total = baseFare - discount + tax + petTax
    }

    /// The price for a fare and taxes. Amounts are clamped to ``Contract/amounts`` so that nothing overflows; decoded
    /// messages are within it anyway.
    public static func of(baseFare: Int, tax: Int, petTax: Int, hasPet: Bool, hasPromotion: Bool) -> Price {
        let baseFare = clamped(baseFare)
        let tax = clamped(tax)
        // A tenth, rounded half up, without leaving the integers.
        let discount = hasPromotion ? (baseFare + 5) / 10 : 0
        let petTax = hasPet ? clamped(petTax) : 0
        return Price(baseFare: baseFare, discount: discount, tax: tax, petTax: petTax)
    }

    private static func clamped(_ amount: Int) -> Int {
        min(max(amount, Contract.amounts.lowerBound), Contract.amounts.upperBound)
    }
}

/// The event `booking.priced`: an accepted request has its price.
public struct BookingPriced: Event {
    /// `booking.priced`.
    public private(set) var event = RoutingKey.bookingPriced
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When the request was accepted, so that pricing it again makes the same bytes.
    public let occurredAt: Timestamp
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The request.
    public let requestID: String
    /// In minor units.
    public let baseFare: Int
    /// In minor units.
    public let discount: Int
    /// In minor units.
    public let tax: Int
    /// In minor units; 0 without a pet.
    public let petTax: Int
    /// base_fare − discount + tax + pet_tax.
    public let totalPrice: Int
    /// ISO 4217.
    public let currency: String

    /// An accepted booking with its price.
    public init(_ accepted: BookingAccepted, price: Price) {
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

    /// Whether the amounts are possible and add up.
    public var isInRange: Bool {
        [baseFare, discount, tax, petTax].allSatisfy(Contract.amounts.contains)
            && totalPrice == baseFare - discount + tax + petTax && discount <= baseFare
    }

    /// Reads its members by ``JSONMembers``.
    public init(from decoder: any Decoder) throws {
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

/// The rules for loyalty points.
public enum Loyalty {
    /// The points that an e-mail address gets with its first confirmed booking, and keeps when that is cancelled.
    public static let firstBookingBonus = 500

    /// One point for each full 1000000 minor units of a total price, which is the default for Colombian pesos.
    public static func points(forTotal total: Int) -> Int { points(forTotal: total, per: pointAmount(in: .cop)) }

    /// One point for each full `amount` of a total price. With the bonus, the result still fits into an event.
    package static func points(forTotal total: Int, per amount: Int) -> Int {
        min(total / amount, Contract.amounts.upperBound - firstBookingBonus)
    }

    /// The amount that earns a point, unless the installation sets another.
    package static func pointAmount(in currency: Currency) -> Int { currency == .cop ? 1_000_000 : 100 }
}

/// Infants, whom the report counts.
public enum Infant {
    /// Whether a passenger is younger than 12. The age limit for candies is a separate setting.
    public static func isInfant(_ age: Int) -> Bool { age < 12 }
}
