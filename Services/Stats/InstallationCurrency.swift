import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// The currency of booking-intake's amounts, such as fares. The pages use it instead of `CURRENCY`, which may be wrong.
final class InstallationCurrency: Sendable {
    private let mismatch: CurrencyMismatch
    private let latest = Locked<Currency?>(nil)

    init(_ mismatch: CurrencyMismatch) { self.mismatch = mismatch }

    /// Takes the currency from a message of booking-intake, and logs if `CURRENCY` differs.
    /// - Parameter code: nil in a message of a release up to 0.5.
    func record(_ code: String?) {
        guard let currency = Currency(Currency(known: code).code) else { return }
        latest.withLock { $0 = currency }
        mismatch.check(code)
    }

    /// Until the first checkpoint arrives, asks booking-intake with its health query, which the broker permissions of
    /// every release allow.
    /// - Returns: nil if booking-intake does not reply.
    func find(asking client: BookingClient) async -> Currency? {
        if let known = latest.withLock({ $0 }) { return known }
        let reply = try? await client.ask(
            HealthReporter.bookingIntake.routingKey, HealthQuery(), as: ServiceHealth.self, timeout: .seconds(3))
        if case .answered(let health) = reply { record(health.currency) }
        return latest.withLock { $0 }
    }
}
