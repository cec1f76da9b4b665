/// The normalised fields of a `booking.request`, for deciding requests and recognising duplicates. An invalid field is
/// nil.
struct Contents: Sendable, Hashable {
    private(set) var name: String?
    private(set) var age: Int?
    /// Trimmed and in lower case, because that is how addresses are compared.
    private(set) var email: String?
    /// Canonically equivalent spellings are equal, as in every comparison of Swift strings.
    private(set) var destination: String?
    private(set) var hasPet: Bool?
    private(set) var hasPromotion: Bool?
    var flight: String?
    /// The deadline, in milliseconds since 1970.
    private(set) var expires: Int?
    private(set) var expectedTotal: Int?
    /// The invalid fields with their values (null if missing). The values are kept because requests with different
    /// invalid values are not duplicates.
    private(set) var invalid: [String: Value] = [:]
    /// The fields that are not compared with a duplicate's, but make a new request invalid: unknown fields, and a
    /// missing `flight_id` that is required.
    var refused: Set<String>
    /// The price at the fare of the hold that the request names. Without an expected total, it is the highest price.
    var heldTotal: Int?
    /// Whether the passenger has already used the request's hold on this flight.
    var hasUsedHold = false

    private static let names: Set = [
        "passenger_name", "passenger_age", "email", "destination", "has_pet", "has_promotion", "flight_id",
        "expires_at", "expected_total", "hold_id", "replaces",
    ]

    init(_ request: SentRequest) {
        refused = Set(request.fields.filter { !$0.key.hasPrefix("x_") && $0.value != .null }.keys)
            .subtracting(Self.names)
        name = read("passenger_name", of: request) { Self.text($0, 1...200) }
        age = read("passenger_age", of: request) { value in value.integer.flatMap { 0...130 ~= $0 ? $0 : nil } }
        email = read("email", of: request, Self.address)
        destination = read("destination", of: request) { Self.text($0, 1...100) }
        hasPet = read("has_pet", of: request, otherwise: false, \.flag)
        hasPromotion = read("has_promotion", of: request, otherwise: false, \.flag)
        flight = optional("flight_id", of: request) { Self.text($0, 1...100) }
        expires = optional("expires_at", of: request) { $0.text.flatMap(TimeParser.milliseconds) }
        expectedTotal = optional("expected_total", of: request, \.integer)
    }

    /// The fields that a rejection must list.
    var problems: Set<String> { refused.union(invalid.keys) }
    var isValid: Bool { problems.isEmpty }
    var lacksFlight: Bool { flight == nil && invalid["flight_id"] == nil }

    /// Whether a request with these contents is a duplicate of another. Deadlines, expected totals and holds may
    /// differ.
    func duplicates(_ other: Contents) -> Bool {
        var same = self
        (same.refused, same.heldTotal, same.hasUsedHold) = (other.refused, other.heldTotal, other.hasUsedHold)
        same.expires = other.expires
        same.expectedTotal = other.expectedTotal
        same.invalid["expires_at"] = other.invalid["expires_at"]
        // booking-intake keeps invalid values only in a hash, which it cannot reproduce after an invalid deadline.
        if other.invalid["expires_at"] != nil {
            for (field, value) in other.invalid where invalid[field] != nil { same.invalid[field] = value }
        }
        return same == other
    }

    /// Reads a field that is required unless `otherwise` gives a default, and records an invalid value in ``invalid``.
    private mutating func read<Result>(
        _ field: String, of request: SentRequest, otherwise: Result? = nil, _ rule: (Value) -> Result?
    ) -> Result? {
        let value = request.fields[field] ?? .null
        if value == .null, let otherwise { return otherwise }
        let result = rule(value)
        // 131.0 and 131 count as the same invalid value.
        if result == nil { invalid[field] = value.integer.map(Value.integer) ?? value }
        return result
    }

    private mutating func optional<Result>(
        _ field: String, of request: SentRequest, _ rule: (Value) -> Result?
    ) -> Result? {
        guard let value = request.fields[field], value != .null else { return nil }
        return read(field, of: request, rule)
    }

    /// Reads a text whose length in code points is within `limits`, and which does not contain U+0000.
    static func text(_ value: Value, _ limits: ClosedRange<Int>) -> String? {
        guard let text = value.text, limits ~= text.unicodeScalars.count else { return nil }
        return text.unicodeScalars.contains("\0") ? nil : text
    }

    /// Reads an e-mail address. After trimming, it must have at most 254 code points, and exactly one `@` with text on
    /// both sides.
    private static func address(_ value: Value) -> String? {
        guard var scalars = value.text.map({ Array($0.unicodeScalars) }) else { return nil }
        while let last = scalars.last, last.properties.isWhitespace { scalars.removeLast() }
        while let first = scalars.first, first.properties.isWhitespace { scalars.removeFirst() }
        guard scalars.count <= 254, scalars.count(where: { $0 == "@" }) == 1, !scalars.contains("\0"),
            scalars.first != "@", scalars.last != "@"
        else { return nil }
        var text = String.UnicodeScalarView()
        text.append(contentsOf: scalars)
        return String(text).lowercased()
    }
}

extension SentRequest {
    /// Whether the services treat this request as a duplicate of another.
    package func duplicates(_ other: SentRequest) -> Bool {
        id == other.id && Contents(self).duplicates(Contents(other))
    }
}
