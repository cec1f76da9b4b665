import CarameloContract
import CarameloTime

/// Formats a departure in the local time of its origin. The UTC offset is added if it differs from the installation's
/// offset.
package struct LedgerDeparture {
    private let local: WallTime
    private let suffix: String

    package init(_ departure: Timestamp, in originZone: String?, besides clock: LocalClock) {
        local = clock.forAirport(in: originZone).wallTime(departure)
        suffix = local == clock.wallTime(departure) ? "" : " " + local.zone
    }

    /// `11:00` or `11:00 UTC+1`
    package var time: String { local.minute + suffix }

    package var dayAndTime: String { local.withoutZone + suffix }
}
