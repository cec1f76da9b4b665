import CarameloContract
import CarameloLanguages
import CarameloTime

/// The origin or the destination of a flight, with the time zone in which its departures or arrivals are read and
/// shown.
struct Airport: Sendable {
    var name: String?
    /// The name of the airport's time zone; nil if the installation's zone applies.
    var zone: String?
    /// Whether this airport has no zone although other airports have one. The installation's zone may then be wrong for
    /// it.
    var lacksZone = false

    /// The zone for input; nil if none has been chosen, or if the system does not know it.
    var clock: LocalClock? { if let zone { LocalClock.named(zone) } else { LocalClock.configured } }

    /// The zone for output; UTC if none has been chosen.
    var shownClock: LocalClock { zone.flatMap(LocalClock.named) ?? (LocalClock.isZoneChosen ? .shown : .utc) }

    /// The error message for the case that ``clock`` is nil.
    var unknownZone: String {
        if let zone { return "\(LocalClock.UnknownZone(name: zone))".printable }
        if LocalClock.isZoneChosen { return LocalClock.unknownZone }
        let advice = "set \(LocalClock.variable) for all services, or write the time with an offset such as UTC+1"
        guard let name else { return "the installation has no time zone: \(advice)" }
        return "neither \(name.shown) nor the installation has a time zone: "
            + "give the place one with `bookings destination set --time-zone`, \(advice)"
    }

    /// The warning to show if a local time is read for this airport; nil unless ``lacksZone`` is true.
    var zoneWarning: String? {
        guard lacksZone, let name else { return nil }
        return "\(name.shown) has no time zone, so its times are read as \(LocalClock.nameInUse): "
            + "set its zone with `bookings destination set`, or add an offset to each time"
    }

    func wallTime(_ time: Timestamp) -> WallTime { shownClock.wallTime(time) }

    /// Formats a time with the airport's name: `2026-12-30 14:30 UTC+1 (Madrid time)`.
    func labeled(_ time: Timestamp) -> String { wallTime(time).description + label }

    /// Formats a time in words: `Wednesday, 30 December 2026, 14:30 UTC+1 (Madrid time)`.
    func inWords(_ time: Timestamp) -> String { wallTime(time).inWords + label }

    private var label: String {
        guard let name, zone != nil, clock != nil else { return "" }
        return " (\(name.printable) time)"
    }
}

/// The two airports of a flight. The departure and the end of the sale are in the origin's time zone.
struct FlightAirports: Sendable {
    var origin = Airport()
    var destination = Airport()
}

extension Flight {
    var airports: FlightAirports {
        FlightAirports(
            origin: Airport(name: origin, zone: originTimeZone),
            destination: Airport(name: destination, zone: destinationTimeZone))
    }
}

extension BookingOutcome {
    var airports: FlightAirports {
        FlightAirports(
            origin: Airport(name: origin, zone: originTimeZone),
            destination: Airport(name: destination, zone: destinationTimeZone))
    }
}

/// The time zones of the registered destinations. An origin has the zone of the destination with the same name.
struct AirportZones {
    private var zones: [String: String] = [:]

    init(_ destinations: [Destination]) {
        for destination in destinations { zones[destination.destination] = destination.timeZone }
    }

    func airports(from origin: String?, to destination: String?) -> FlightAirports {
        func airport(_ name: String?) -> Airport {
            let zone = name.flatMap { zones[$0] }
            return Airport(name: name, zone: zone, lacksZone: zone == nil && !zones.isEmpty)
        }
        return FlightAirports(origin: airport(origin), destination: airport(destination))
    }

    func airports(of terms: SaleTerms) -> FlightAirports { airports(from: terms.origin, to: terms.destination) }
}
