import CarameloClient
import CarameloContract
import CarameloModel

extension Publishers {
    /// Lets the test's publishers claim the promotion under keys with their names, as the model of trips assumes.
    /// Release 2.0 does not answer this command.
    package static func allowPromotion(by client: BookingClient, timeout: Duration) async throws {
        for name in names {
            _ = try await client.ask(PublisherSet(publisher: name, promotion: true), timeout: timeout).get()
        }
    }
}
