import CarameloContract
import CarameloTime

/// Formats a departure in the origin's time zone, and an arrival in the destination's time zone. If the UTC offsets of
/// the origin, the destination and the installation are not all equal, each time names its airport.
package struct RouteTimes: Sendable {
    package enum End: Sendable { case origin, destination }

    private let installation: LocalClock
    private let airports: [End: (name: String?, clock: LocalClock)]
    private let formatter: LocalizedFormatter

    /// The booking's origin and destination take precedence over the flight's.
    /// - Parameter clock: the installation's time zone, which applies to an airport without a zone if it is chosen.
    package init(of outcome: BookingOutcome? = nil, flight: Flight? = nil, clock: LocalClock, language: Language) {
        installation = clock
        formatter = LocalizedFormatter(language: language)
        func airport(_ name: String?, _ zone: String?) -> (String?, LocalClock) {
            // UTC must not be labelled as the airport's time.
            (zone == nil && !clock.isChosen ? nil : name, clock.shownAtAirport(in: zone))
        }
        airports = [
            .origin: airport(outcome?.origin ?? flight?.origin, outcome?.originTimeZone ?? flight?.originTimeZone),
            .destination: airport(
                outcome?.destination ?? flight?.destination,
                outcome?.destinationTimeZone ?? flight?.destinationTimeZone),
        ]
    }

    package func clock(at end: End) -> LocalClock { airports[end]?.clock ?? installation }

    /// `2026-12-01 09:30`, or `2026-12-01 09:30 (Tenerife time)`
    package func short(_ time: Timestamp, at end: End) -> String {
        clock(at: end).wallTime(time).withoutZone + label(time, at: end)
    }

    /// `Monday, 21 December 2026, 09:30 (UTC−5)`, or `Monday, 21 December 2026, 09:30 (Tenerife time, UTC)`
    package func long(_ time: Timestamp, at end: End) -> String {
        let local = clock(at: end).wallTime(time)
        guard clocksDiffer(at: time), let name = localTime(at: end) else { return formatter.dateAndTime(local) }
        return "\(formatter.long(local.day)), \(local.minute) (\(name), \(local.zone))"
    }

    /// Formats a departure and an arrival, either as the single line `2026-12-01 23:30 – 00:40 (+1)`, or as the two
    /// lines `2026-12-01 11:00 (Tenerife time)` and `– 14:50 (Madrid time)`.
    package func span(from departsAt: Timestamp, to arrivesAt: Timestamp?) -> [String] {
        let departure = short(departsAt, at: .origin)
        guard let arrivesAt else { return [departure] }
        let arrival = clock(at: .destination).wallTime(arrivesAt)
        let days = arrival.day.daysSince1970 - clock(at: .origin).day(of: departsAt).daysSince1970
        let shift = days == 0 ? "" : " (\(days > 0 ? "+" : "−")\(abs(days)))"
        let end = "– \(arrival.minute)\(shift)\(label(arrivesAt, at: .destination))"
        return clocksDiffer(at: arrivesAt) ? [departure, end] : ["\(departure) \(end)"]
    }

    private func clocksDiffer(at time: Timestamp) -> Bool {
        airports.values.contains { $0.clock.offset(at: time) != installation.offset(at: time) }
    }

    /// The suffix that says whose local time is shown. If the airport has no name, the suffix is the UTC offset.
    private func label(_ time: Timestamp, at end: End) -> String {
        clocksDiffer(at: time) ? " (\(localTime(at: end) ?? clock(at: end).wallTime(time).zone))" : ""
    }

    private func localTime(at end: End) -> String? {
        airports[end]?.name.map { LocalizedText("\($0) time", "hora de \($0)")(in: formatter.language) }
    }
}
