import CarameloClient
import CarameloContract

/// Checks the origin and the destination of `flight schedule`, with the same rules as for a timetable file.
extension FlightDetails {
    /// Corrects a new origin to its registered spelling, and returns the updated options with any warnings. A spelling
    /// that stored flights already use is kept, because searches and changes compare origins exactly.
    func withCheckedOrigin(
        _ before: Flight?, among registered: [Destination], _ broker: Broker
    ) async throws -> (FlightDetails, warnings: [String]) {
        guard let origin, origin != before?.origin else { return (self, []) }
        var origins = TimetableOrigins(registered: registered.map(\.destination))
        let (name, warning) = origins.check(origin)
        if name != origin, name != before?.origin, let reason = try await broker.reasonToKeep(origin) {
            let kept = "The origin \(origin.shown) is kept, because \(reason)."
            return (self, [kept + " A search from \(name.shown) won't find these flights."])
        }
        var checked = self
        checked.origin = name
        guard let text = warning?.text, name != before?.origin else { return (checked, []) }
        return (checked, [text.prefix(1).uppercased() + text.dropFirst() + "."])
    }

    /// Returns a warning for each airport that has no time zone although a local time is given for it.
    func zoneWarnings(departs: String?, at airports: FlightAirports, among registered: [Destination]) -> [String] {
        func isLocal(_ text: String?) -> Bool { text.map { TypedTime($0, in: nil) } == .needsZone }
        let arrival = arrives.map { DayMark($0)?.time ?? $0 }
        // An unknown destination needs no warning, because booking-intake refuses it.
        let isRegistered = registered.contains { $0.destination == airports.destination.name }
        let warnings = [
            isLocal(departs) || isLocal(saleEnds) ? airports.origin.zoneWarning : nil,
            isLocal(arrival) && isRegistered ? airports.destination.zoneWarning : nil,
        ]
        return warnings.compactMap { $0.map { $0 + "." } }.distinct
    }
}

extension Broker {
    /// Returns the reason to keep an origin's spelling; nil if the services confirm that no flight uses that spelling.
    fileprivate func reasonToKeep(_ origin: String) async throws -> String? {
        var query = FlightsQuery()
        query.origin = origin
        let found = try await withClient { await queries(on: $0).read(query) }
        guard let found else { return "the spelling of the stored flights could not be looked up" }
        return found.flights.isEmpty ? nil : "other flights have that spelling"
    }
}
