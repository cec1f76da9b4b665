import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The time zone in which the command reads and shows times.
extension LocalClock {
    static let nameInEnvironment = configuredName(in: BrokerAddresses.variable)

    /// The zone of `REPORT_TIME_ZONE`; nil if the system doesn't know it.
    ///
    /// Its first use sets `TZ`, so that must come before other threads read the environment.
    static let configured = try? LocalClock(timeZone: nameInEnvironment)

    /// The zone for output. If the configured zone is unknown, times are shown in UTC.
    static let shown: LocalClock = {
        if let configured { return configured }
        Output.error.line("bookings: \(unknownZone), so times are in UTC.")
        return LocalClock(name: "UTC") { _ in 0 }
    }()

    static var unknownZone: String { "\(variable): \(UnknownZone(name: nameInEnvironment))".printable }
}

extension Timestamp {
    /// The time for people: `2026-12-30 14:30 UTC−5`.
    var local: WallTime { LocalClock.shown.wallTime(self) }
}

extension WallTime {
    /// `Wednesday, 30 December 2026, 14:30 UTC−5`. A mistake in the date is easier to see in this form.
    var inWords: String { "\(Words(language: .english).long(day)), \(minute) \(zone)" }
}
