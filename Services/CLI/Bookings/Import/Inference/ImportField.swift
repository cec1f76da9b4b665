/// A field that an imported file can supply for a request, a past sale or a comment.
enum ImportField: Int, CaseIterable, Sendable {
    case passengerName, passengerAge, email, destination
    case requestID, hasPet, hasPromotion, flightID, expiresAt
    case confirmedAt, totalPrice, baseFare, discount, tax, petTax, groupID
    case text, rating, writtenAt
    case phone, language

    enum Kind { case text, number, flag, time }

    static let ofRequests: [ImportField] = [
        .passengerName, .passengerAge, .email, .destination, .requestID, .hasPet, .hasPromotion, .flightID, .expiresAt,
    ]
    /// Optional fields of a request that affect neither a row's id nor whether the row is booked.
    static let ofContact: [ImportField] = [.phone, .language]
    /// The fields that are read with `--groups`.
    static let ofGroups = ofRequests + [.groupID]
    /// The fields that are read with `--history`.
    static let ofRecords: [ImportField] = [
        .confirmedAt, .passengerName, .passengerAge, .email, .destination, .requestID, .hasPet, .hasPromotion,
        .totalPrice, .baseFare, .discount, .tax, .petTax,
    ]
    /// The fields that `bookings comment --file` reads.
    static let ofComments: [ImportField] = [.requestID, .text, .rating, .writtenAt]
    private static let names = [
        "passenger_name", "passenger_age", "email", "destination", "request_id", "has_pet", "has_promotion",
        "flight_id", "expires_at", "confirmed_at", "total_price", "base_fare", "discount", "tax", "pet_tax", "group_id",
        "text", "rating", "written_at", "phone", "language",
    ]

    /// The name in the contract.
    var name: String { Self.names[rawValue] }

    var kind: Kind {
        switch self {
        case .passengerAge, .rating: .number
        case .hasPet, .hasPromotion: .flag
        case .expiresAt, .confirmedAt, .writtenAt: .time
        default: .text
        }
    }

    var isContact: Bool { Self.ofContact.contains(self) }

    var isAmount: Bool { [.totalPrice, .baseFare, .discount, .tax, .petTax].contains(self) }
}
