import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The time zone in which the command reads and shows times, unless an airport has its own zone.
extension LocalClock {
    static let nameInEnvironment = BrokerAddresses.variable(variable)

    /// `REPORT_TIME_ZONE` overrides the installation's zone.
    static var nameInUse: String { nameInEnvironment ?? Installation.current.timeZone }

    /// The zone of days; nil if the system doesn't know it.
    static var ofDays: LocalClock? {
        var clock = named(nameInUse) ?? (try? LocalClock(timeZone: nameInUse))
        clock?.isChosen = isZoneChosen
        return clock
    }

    static var isZoneChosen: Bool { nameInEnvironment != nil || Installation.current.hasChosenZone }

    /// The zone for input; nil if none has been chosen, or if the system doesn't know it.
    static var configured: LocalClock? { isZoneChosen ? ofDays : nil }

    /// The zone for output. If the configured zone is unknown, times are shown in UTC.
    static var shown: LocalClock {
        let installation = Installation.current
        guard let ofDays else {
            installation.printOnce("\(unknownZone), so times are in UTC.")
            return .utc
        }
        if nameInEnvironment == nil, installation.hasQueryFailed {
            installation.printOnce("booking-intake has not answered, so its time zone is unknown, and UTC is used.")
            return .utc
        }
        if !ofDays.isChosen {
            installation.printOnce("the installation has no \(variable), so days and times are in UTC−5.")
        }
        return ofDays
    }

    static var unknownZone: String {
        let source = nameInEnvironment == nil ? "the installation's \(variable)" : variable
        return "\(source): \(UnknownZone(name: nameInUse))".printable
    }

    /// The zone of imported times that have no offset; nil means Colombia's zone. An installation in Colombian pesos
    /// always uses Colombia's zone, because the generated id of an imported sale depends on its time.
    static var ofImports: LocalClock? { Installation.currency == .cop ? nil : ofDays }

    /// Whether an imported time has a time of day without an offset, although no zone has been chosen for it.
    static func lacksZone(forImported text: String) -> Bool {
        !isZoneChosen && text.contains(":") && !ImportTime.hasZone(text)
    }
}

extension Timestamp {
    /// The time for display, such as `2026-12-30 14:30 UTC−5`.
    var local: WallTime { LocalClock.shown.wallTime(self) }
}

extension WallTime {
    /// The time in the form `Wednesday, 30 December 2026, 14:30 UTC−5`, in which a wrong date is easier to notice.
    var inWords: String { "\(LocalizedFormatter(language: .english).long(day)), \(minute) \(zone)" }
}
