/// The command `booking.record`, which backfills a booking that another system has confirmed, so that reports and
/// forecasts include it. The booking takes no seat, and nobody is notified.
public struct BookingRecord: Encodable, Sendable, Equatable {
    /// The passenger and the destination. The request's flight and expiry time have no effect.
    public private(set) var request: BookingRequest
    /// The time at which the other system confirmed the booking. It must not be in the future.
    public let confirmedAt: Timestamp
    /// The amounts that the other system charged.
    public let price: Price
    /// The content hash as releases 0.2 and 0.3 computed it; they read neither alternative field spellings nor kombu's
    /// typed values. Nil if that hash equals ``contentHash``, or if those releases refused the record.
    package private(set) var literalHash: Int?
    /// The problems of unknown fields, and of fields that earlier releases did not read. A record with problems must
    /// not be stored. It is still returned, because it may be a duplicate of a stored record.
    package private(set) var problems: [Problem] = []

    static let fieldNames = BookingRequest.fieldNames + ["confirmed_at", "base_fare", "discount", "tax", "pet_tax"]

    /// Creates a record. The values are validated by booking-intake, not by this initializer.
    public init(request: BookingRequest, confirmedAt: Timestamp, price: Price) {
        self.request = request
        self.confirmedAt = confirmedAt
        self.price = price
    }

    /// Parses and validates a message body. `now` is the latest permitted time of confirmation.
    /// - Throws: ``CommandError`` if the body is not a JSON object, or a field is invalid.
    package static func read(_ body: [UInt8], now: Timestamp = .now) throws(CommandError) -> BookingRecord {
        var fields = try Fields.of(body, named: fieldNames)
        var literalFields = Fields(fields.object)
        let literal = readHashedFields(&literalFields, now: now)
        if let literal, literalFields.isFullyRead { return literal }
        try DryRun.refuse(in: fields.object, unknown: fields.unknown)
        guard var record = readHashedFields(&fields, now: now) ?? literal else { throw .invalid(fields.allProblems) }
        if literal?.contentHash != record.contentHash { record.literalHash = literal?.contentHash }
        for field in BookingRequest.checkoutFields { field.read(&fields, &record.request) }
        if record.request.holdID != nil {
            fields.report("hold_id", "is not allowed: a record has no seat", .notAllowed)
        }
        if let total = record.request.expectedTotal, total != record.price.total {
            fields.report("expected_total", "must be the total of the record's amounts", .notAllowed)
        }
        record.problems = fields.allProblems
        return record
    }

    /// Returns nil if one of these fields is invalid.
    private static func readHashedFields(_ fields: inout Fields, now: Timestamp) -> BookingRecord? {
        var request = BookingRequest()
        for field in BookingRequest.hashedFields { field.read(&fields, &request) }
        let confirmedAt = fields.required("confirmed_at", Rules.time)
        let baseFare = fields.required("base_fare", Rules.amount)
        let discount = fields.required("discount", Rules.amount)
        let tax = fields.required("tax", Rules.amount)
        let petTax = fields.required("pet_tax", Rules.amount)
        if let confirmedAt, confirmedAt > now {
            fields.report("confirmed_at", "must not be in the future", .outOfRange)
        }
        if let discount, let baseFare, discount > baseFare {
            fields.report("discount", "must not be more than base_fare", .outOfRange)
        }
        if let petTax, petTax > 0, !request.hasPet, fields.isValid("has_pet") {
            fields.report("pet_tax", "must be 0 without a pet", .notAllowed)
        }
        guard fields.problems.isEmpty, let confirmedAt, let baseFare, let discount, let tax, let petTax else {
            return nil
        }
        let price = Price(baseFare: baseFare, discount: discount, tax: tax, petTax: petTax)
        return BookingRecord(request: request, confirmedAt: confirmedAt, price: price)
    }

    /// A stable hash of the record without its request id. It distinguishes a duplicate from a different record with
    /// the same id.
    public var contentHash: Int {
        request.hash(and: [
            "record", "\(confirmedAt.milliseconds)", "\(price.baseFare)", "\(price.discount)", "\(price.tax)",
            "\(price.petTax)",
        ])
    }

    private enum CodingKeys: String, CodingKey {
        case confirmedAt = "confirmed_at"
        case baseFare = "base_fare"
        case discount
        case tax
        case petTax = "pet_tax"
    }

    /// Encodes the request's fields, the time of confirmation and the amounts as a single object.
    public func encode(to encoder: any Encoder) throws {
        try request.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(confirmedAt, forKey: .confirmedAt)
        try container.encode(price.baseFare, forKey: .baseFare)
        try container.encode(price.discount, forKey: .discount)
        try container.encode(price.tax, forKey: .tax)
        try container.encode(price.petTax, forKey: .petTax)
    }
}
