import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloExperiments
import Foundation

extension Translator {
    /// Asks booking-intake for the installation's currency and time zone.
    /// - Parameter fallbackZone: the zone of an installation that has not chosen one.
    static func ofInstallation(_ client: BookingClient, fallbackZone: String) async throws -> Translator {
        var list: DestinationList?
        try await eventually("booking-intake lists its destinations", within: 120) {
            let query = JSON.encode(DestinationsQuery(after: ""))
            let reply = try await client.ask(RoutingKey.queryDestinations, query, timeout: .seconds(10))
            list = try JSON.decode(DestinationList.self, from: reply)
            return true
        }
        let name = list?.timeZone ?? fallbackZone
        guard let zone = TimeZone(identifier: name) else { throw TestFailure("there is no time zone \(name)") }
        return Translator(zone: zone, currency: list?.currency ?? Contract.currency)
    }
}
