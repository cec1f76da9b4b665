import CarameloContract

/// Checks the places in the options of `flight schedule` by the rules for a timetable.
extension FlightDetails {
    /// The options with the registered spelling of the origin, and the warnings about that spelling.
    func withCheckedOrigin(_ before: Flight?, among registered: [Destination]) -> (FlightDetails, warnings: [String]) {
        guard let origin, origin != before?.origin else { return (self, []) }
        var origins = TimetableOrigins(registered: registered.map(\.destination))
        let (name, warning) = origins.check(origin)
        var checked = self
        checked.origin = name
        guard let text = warning?.text, name != before?.origin else { return (checked, []) }
        return (checked, [text.prefix(1).uppercased() + text.dropFirst() + "."])
    }

    /// Names each place without a zone at which a local time is read.
    func zoneWarnings(departs: String?, at places: FlightPlaces, among registered: [Destination]) -> [String] {
        func isLocal(_ text: String?) -> Bool { text.map { TypedTime($0, in: nil) } == .needsZone }
        let arrival = arrives.map { DayMark($0)?.time ?? $0 }
        // booking-intake refuses an unknown destination.
        let isRegistered = registered.contains { $0.destination == places.destination.name }
        let warnings = [
            isLocal(departs) || isLocal(saleEnds) ? places.origin.zoneWarning : nil,
            isLocal(arrival) && isRegistered ? places.destination.zoneWarning : nil,
        ]
        return warnings.compactMap { $0.map { $0 + "." } }.distinct
    }
}
