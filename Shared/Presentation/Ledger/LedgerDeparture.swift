import CarameloContract
import CarameloTime

/// A departure in the time of its origin. Its offset is shown if the installation's clocks show another time.
package struct LedgerDeparture {
    private let local: WallTime
    private let suffix: String

    package init(_ departure: Timestamp, in originZone: String?, besides clock: LocalClock) {
        local = clock.ofPlace(in: originZone).wallTime(departure)
        suffix = local == clock.wallTime(departure) ? "" : " " + local.zone
    }

    /// `11:00` or `11:00 UTC+1`
    package var time: String { local.minute + suffix }

    package var dayAndTime: String { local.withoutZone + suffix }
}
