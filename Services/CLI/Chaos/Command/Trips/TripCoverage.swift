import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloModel

/// Whether a run can check trips and the ledger. Releases up to 0.5 have neither.
struct TripCoverage: Sendable {
    /// The reason why no trips are sent; nil if trips are sent.
    private(set) var withoutTrips: String?
    /// The reason why the ledger is not compared; nil if it is compared.
    private(set) var withoutLedger: String?

    /// - Parameter timeout: how long to wait for each reply of an existing installation.
    init(_ setup: Verdict.Setup, amqpURL: String, timeout: Duration) async throws {
        guard setup.trips else {
            withoutTrips = "--no-trips was given"
            withoutLedger = withoutTrips
            return
        }
        guard setup.deployment != nil else { return }
        // The query is first, because a command that no replica knows would become a dead letter.
        let keys = [RoutingKey.queryTrip, RoutingKey.tripChange, RoutingKey.tripCancel, RoutingKey.tripExchange]
        let named = Publishers.names.flatMap { publisher in keys.map { RoutingKey.own($0, of: publisher) } }
        withoutTrips = try await Self.obstacle(to: keys + named, at: amqpURL, timeout: timeout)
        withoutLedger = try await Self.obstacle(to: [RoutingKey.querySales], at: amqpURL, timeout: timeout)
    }

    /// Tests each routing key with an invalid message, which has no effect except that it is refused.
    /// - Returns: the reason why the first unusable key cannot be used; nil if all keys are usable.
    private static func obstacle(to keys: [String], at amqpURL: String, timeout: Duration) async throws -> String? {
        // This needs a separate client, because the broker closes the channel after a forbidden message.
        let client = BookingClient(addresses: try BrokerAddresses.find(option: amqpURL), name: "caramelo-chaos-trips")
        var obstacle: String?
        for key in keys where obstacle == nil {
            do throws(ClientError) {
                _ = try await client.ask(key, Array(#"{"from": "never"}"#.utf8), timeout: timeout)
            } catch {
                obstacle =
                    switch error {
                    case .refused: "the login may not send \(key)"
                    case .nobodyServes: "the installation does not know \(key), which requires release 0.6"
                    default: "\(key) failed: \(error)"
                    }
            }
        }
        await client.close()
        try Task.checkCancellation()
        return obstacle
    }
}
