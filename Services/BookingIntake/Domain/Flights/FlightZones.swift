import CarameloContract

/// The time zones of a flight's origin and destination, as the SQL function `zones_of` returns them.
///
/// Public events do not contain the zones, because an event must remain byte-identical when it is published again, even
/// if an airport's zone has changed.
struct FlightZones: Sendable {
    let origin: String?
    let destination: String?

    /// Parses two zone names that are separated by a space. Nil if neither airport has a zone.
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
