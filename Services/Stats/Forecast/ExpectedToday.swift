import CarameloContract
import CarameloRuntime
import Metrics

/// Exports today's expected bookings as a metric, so that a dashboard can compare them with the actual bookings.
struct ExpectedToday: Sendable {
    let forecasts: Forecasts
    private static let retryDelay = Duration.seconds(60)

    /// Recomputes the forecast every hour.
    var job: BackgroundJob {
        BackgroundJob("expected bookings", retryDelay: Self.retryDelay) {
            // An outage of Redis has its own alert, so it doesn't count as a failure of this job.
            let forecast = try? await forecasts.forecast(ForecastQuery(days: 1), listsDestinations: false)
            if let forecast, forecast.historyDays > 0 {
                let low = Double(forecast.bookings.low)
                let high = Double(forecast.bookings.high)
                for (bound, value) in [("expected", forecast.bookings.expected), ("low", low), ("high", high)] {
                    Gauge(label: "caramelo.expected.bookings", dimensions: [("bound", bound)]).record(value)
                }
            }
            // Retry sooner if Redis was unavailable, or the statistics are empty or being rebuilt.
            let isKnown = forecast.map { $0.historyDays > 0 && $0.rebuilding != true } ?? false
            return .after(isKnown ? .seconds(3_600) : Self.retryDelay)
        }
    }
}
