import CarameloContract

/// A snapshot of a flight's times and origin, as the SQL function `schedule_of` returns them.
struct Schedule: Sendable {
    let departsAt: Timestamp
    let arrivesAt: Timestamp?
    let origin: String?

}

extension Schedule {
    /// Parses the departure and arrival in milliseconds and the origin, which are separated by spaces.
    init?(_ text: String?) {
        // Split bytes, because an origin that begins with a combining mark forms one character with the separator.
        let parts = text?.utf8.split(separator: UInt8(ascii: " "), maxSplits: 2, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        guard let parts, parts.count == 3, let departure = Int64(parts[0]) else { return nil }
        departsAt = Timestamp(milliseconds: departure)
        arrivesAt = Int64(parts[1]).map { Timestamp(milliseconds: $0) }
        origin = parts[2].isEmpty ? nil : parts[2]
    }
}

extension BookingOutcome {
    /// Sets the origin and the arrival.
    mutating func setRoute(_ schedule: Schedule?) {
        origin = schedule?.origin
        arrivesAt = schedule?.arrivesAt
    }
}
