/// The current state of a booking, which is the reply to `query.booking` and to a duplicate request.
public enum BookingStatus: Codable, Sendable, Equatable {
    /// The request is stored, but has no outcome yet.
    case pending(requestID: String, bookingNumber: Int)
    /// The booking is confirmed, rejected or cancelled.
    case decided(BookingOutcome)

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case bookingNumber = "booking_number"
        case status
    }

    private static let pending = "pending"

    /// Decodes `pending` if the field `status` has that value, and an outcome otherwise.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        if try container.decode(String.self, forKey: .status) == Self.pending {
            self = .pending(
                requestID: try container.decode(String.self, forKey: .requestID),
                bookingNumber: try container.decode(Int.self, forKey: .bookingNumber))
        } else {
            self = .decided(try BookingOutcome(from: decoder))
        }
    }

    /// Encodes the outcome, or the three fields of a pending booking.
    public func encode(to encoder: any Encoder) throws {
        switch self {
        case .decided(let outcome):
            try outcome.encode(to: encoder)
        case .pending(let requestID, let bookingNumber):
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(requestID, forKey: .requestID)
            try container.encode(bookingNumber, forKey: .bookingNumber)
            try container.encode(Self.pending, forKey: .status)
        }
    }
}
