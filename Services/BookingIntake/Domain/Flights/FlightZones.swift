import CarameloContract

/// The time zones of a flight's two places, as the SQL function `zones_of` returns them.
///
/// Public events do not have the zones, because an event keeps its bytes when a place gets another zone.
struct FlightZones: Sendable {
    let origin: String?
    let destination: String?

    /// Nil if neither place has a zone.
    init?(_ text: String?) {
        guard let parts = text?.split(separator: " ", omittingEmptySubsequences: false), parts.count == 2 else {
            return nil
        }
        origin = parts[0].isEmpty ? nil : String(parts[0])
        destination = parts[1].isEmpty ? nil : String(parts[1])
    }
}

extension BookingOutcome {
    mutating func setZones(_ zones: FlightZones?) {
        originTimeZone = zones?.origin
        destinationTimeZone = zones?.destination
    }
}
