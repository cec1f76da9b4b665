import CarameloContract
import CarameloLocking
import CarameloRuntime
import CarameloTime

/// Caches forecasts for a minute. Open pages poll every few seconds, and a forecast only uses days up to yesterday.
final class ForecastCache: Sendable {
    private struct Entry {
        let at: ContinuousClock.Instant
        let forecast: Forecast
    }

    private static let maxEntries = 100
    private let forecasts: Forecasts
    private let entries = Locked<[String: Entry]>([:])

    init(_ forecasts: Forecasts) { self.forecasts = forecasts }

    /// The forecast without a list of destinations.
    func forecast(_ query: ForecastQuery) async throws -> Forecast {
        let key = "\(forecasts.clock.day(of: .now)) \(query.days) \(query.destination ?? "")"
        if let entry = entries.withLock({ $0[key] }), entry.at + .seconds(60) > .now { return entry.forecast }
        let forecast = try await forecasts.forecast(query, listsDestinations: false)
        entries.withLock { entries in
            if entries.count >= Self.maxEntries { entries = [:] }
            entries[key] = Entry(at: .now, forecast: forecast)
        }
        return forecast
    }
}
