import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Sends every message of a booking twice, in every possible order. The result must be the same.
@Suite("Out-of-order and repeated events", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct EventOrderTests {
    @Test("candy-accounting and notifier: the same bytes each time, and all outcomes logged")
    func stateless() async throws {
        try await TestSystem.with(["candy-accounting", "notifier", "dead-letter"]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("candies", to: "bookings", key: RoutingKey.candyAccounted)
            let orders = ordersWithDuplicates([BookingOutcome.Status.confirmed, .cancelled])
            for (index, order) in orders.enumerated() {
                let outcome = BookingOutcome.sample(index + 1)
                for status in order {
                    let event =
                        status == .confirmed
                        ? outcome : outcome.cancelled(at: outcome.occurredAt.advanced(bySeconds: 1))
                    try raw.publish(JSON.encode(event), to: "booking_notifications", key: "")
                }
            }
            let messages = try raw.take(2 * orders.count)
            #expect(messages.count == 2 * orders.count)
            let expected = Set(orders.indices.map { JSON.encode(BookingOutcome.sample($0 + 1).sampleCandies) })
            #expect(Set(messages.map(\.message.body)) == expected)
            let notifier = try #require(system.replicas(of: "notifier").first)
            try await eventually("the notifier has logged each outcome") {
                orders.indices.allSatisfy { index in
                    ["confirmed", "cancelled"].allSatisfy { notifier.logged.contains("order-\(index + 1).\($0)") }
                }
            }
            #expect(try await system.deadLetters().isEmpty)
        }
    }
}
