import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Tracks the currency of booking-intake's amounts, such as fares. The pages use it instead of the setting `CURRENCY`,
/// which may be wrong.
final class InstallationCurrency: Sendable {
    private let mismatch: CurrencyMismatch
    private let latest = Locked<Currency?>(nil)

    init(_ mismatch: CurrencyMismatch) { self.mismatch = mismatch }

    /// Records the currency in a message from booking-intake, and logs if `CURRENCY` differs.
    /// - Parameter code: nil in a waiting message from release 0.5 or earlier.
    func record(_ code: String?) {
        guard let currency = Currency(Currency(known: code).code) else { return }
        latest.withLock { $0 = currency }
        mismatch.check(code)
    }

    /// Returns the currency. If no checkpoint has named it yet, sends booking-intake a health query, which the broker
    /// permissions of every release allow.
    /// - Returns: nil if booking-intake does not reply.
    func find(asking client: BookingClient) async -> Currency? {
        if let known = latest.withLock({ $0 }) { return known }
        let reply = try? await client.ask(
            HealthReporter.bookingIntake.routingKey, HealthQuery(), as: ServiceHealth.self, timeout: .seconds(3))
        // A replica with a wrong currency never starts.
        if case .answered(let health) = reply, health.replica?.isStarting != true { record(health.currency) }
        return latest.withLock { $0 }
    }
}
