import CarameloContract

/// A set of bookings. It takes about one bit for each, because the numbers of a list's bookings are close together.
struct BookingSet {
    private var words: [Int: UInt64] = [:]

    func contains(_ booking: StoredRequest) -> Bool { words[booking.number / 64, default: 0] & Self.bit(booking) != 0 }

    mutating func insert(_ booking: StoredRequest) { words[booking.number / 64, default: 0] |= Self.bit(booking) }

    private static func bit(_ booking: StoredRequest) -> UInt64 { 1 << UInt64(booking.number & 63) }
}
