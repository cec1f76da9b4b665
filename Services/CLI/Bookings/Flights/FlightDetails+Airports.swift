import CarameloClient
import CarameloContract

/// Checks the origin and the destination of `flight schedule`, with the same rules as for a timetable file.
extension FlightDetails {
    /// Gives a new origin the spelling of the stored flights, or else its registered spelling, because searches and
    /// changes compare origins exactly. Returns the updated options with any warnings.
    /// - Parameter registered: nil if the destinations could not be looked up.
    func withCheckedOrigin(
        _ before: Flight?, to destination: String?, among registered: [Destination]?, _ broker: Broker
    ) async throws -> (FlightDetails, warnings: [String]) {
        guard let origin, origin != before?.origin else { return (self, []) }
        guard let registered else { return (self, [ConfirmationPrompt.warning(aboutFailedLookupOf: "The route")]) }
        let route = FlightRoute(origin: origin, destination: destination)
        let names = registered.map(\.destination)
        let stored = try await broker.withClient { client throws(ClientError) in
            try await client.storedOrigins(of: [route], registered: names, timeout: broker.timeout)
        }
        var origins = TimetableOrigins(registered: names, stored: stored)
        let (name, warning) = origins.check(origin, to: destination, replacing: before?.origin)
        var checked = self
        checked.origin = name
        return (checked, warning.map { [$0.sentence] } ?? [])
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
