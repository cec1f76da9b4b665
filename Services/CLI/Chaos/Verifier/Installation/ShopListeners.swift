import CarameloAMQP
import CarameloChecking
import CarameloContract
import CarameloModel

/// Listens on `booking_outcomes` as shops do, with a queue for each publisher.
struct ShopListeners: Sendable {
    private static let events: Set = [
        RoutingKey.bookingConfirmed, RoutingKey.bookingRejected, RoutingKey.bookingCancelled, RoutingKey.bookingChanged,
    ]

    /// The probes by publisher.
    private var probes: [String: Probe] = [:]

    /// Returns nil if the login may not bind queues to the exchange.
    /// - Parameter name: the prefix of the queue names.
    init?(_ amqpURL: String, name: String, _ seen: SeenEvents) async throws {
        do {
            for publisher in Publishers.names {
                probes[publisher] = try await Probe(
                    amqpURL, name: "\(name)-\(publisher)", to: [.outcomes(of: publisher)], seen)
            }
        } catch {
            stop()
            guard (error as? AMQPError)?.code == .server(403) else { throw error }
            return nil
        }
    }

    func stop() {
        for probe in probes.values { probe.stop() }
    }

    /// Checks that each publisher has received exactly its own outcomes, cancellations and changes.
    /// - Parameter published: the events on the other exchanges, which the oracle checks.
    func differences(from published: SeenEvents) -> [Difference] {
        let outcomes = published.events.filter { Self.events.contains($0.value.string("event") ?? "") }
        return probes.sorted { $0.key < $1.key }.flatMap { publisher, probe in
            let expected = outcomes.filter { $0.value.string("publisher") == publisher }
            let received = probe.seen
            let route = "\(publisher) through \(Exchange.bookingOutcomes)"
            var differences = received.differences
            for id in Set(expected.keys).union(received.events.keys).sorted() {
                switch (expected[id]?.body, received.events[id]?.body) {
                case (_, nil): differences.append(Difference(id, "did not reach \(route)", .lost))
                case (nil, _): differences.append(Difference(id, "reached \(route) unexpectedly", .unexpected))
                case (let body, let copy) where body != copy:
                    differences.append(Difference(id, "reached \(route) with a different body", .unexpected))
                default: break
                }
            }
            return differences
        }
    }
}
