import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// The services usually skip publishing an event individually if no queue is bound to it. This optimization must not
/// lose events for a listener that binds later.
@Suite("Event listeners", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ListenerTests {
    /// The exchange and type of each event of a booking. Events in `booking_outcomes` arrive through `event_bundles`.
    private static let kinds = [
        ("bookings", "booking.accepted"), ("bookings", "booking.priced"), ("bookings", "loyalty.awarded"),
        ("booking_notifications", "booking.confirmed"), ("event_bundles", "booking.confirmed"),
    ]
    private static let count = 300

    /// Publishes requests while booking-intake is frozen, so that they are handled in large batches.
    private func book(_ raw: inout RawChannel, while intake: ServiceProcess) throws -> [String] {
        intake.signal(SIGSTOP)
        defer { intake.signal(SIGCONT) }
        return try (0..<Self.count).map { _ in
            let request = SampleRequest()
            try raw.publish(request.body, key: "booking.request")
            return request.id
        }
    }

    private func sent(by process: ServiceProcess) async throws -> Int {
        let lines = try await process.get("metrics").body.split(separator: "\n")
        return lines.filter { $0.hasPrefix("messaging_client_sent_messages_total") }
            .compactMap { $0.split(separator: " ").last.flatMap { Double($0) } }.reduce(0) { $0 + Int($1) }
    }

    @Test("receive every event after they bind, even if there was no listener before")
    func lateListeners() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let intake = system.replicas(of: "booking-intake")[0]
            let pricing = system.replicas(of: "pricing")[0]
            var raw = try RawChannel(system.amqpURL)
            // The first round reveals which events have no subscribers, and the second round skips those events.
            for round in 1...2 {
                _ = try book(&raw, while: intake)
                try await eventually("the bookings are confirmed") {
                    try await system.bookings("status = 'confirmed'") == round * Self.count
                }
            }
            let sentWithoutListeners = try await sent(by: pricing)
            #expect(sentWithoutListeners < 3 * Self.count / 2, "each price was published by itself, too")

            for exchange in ["bookings", "booking_notifications", "booking_outcomes"] {
                try raw.listen("all of \(exchange)", to: exchange, key: "#")
            }
            for _ in 1...2 {
                let ids = try book(&raw, while: intake)
                var missing = Set(ids.flatMap { id in Self.kinds.map { "\($0) \($1) \(id)" } })
                while !missing.isEmpty, let event = try raw.take(1).first {
                    let object = try JSON.object(event.message.body)
                    missing.remove(
                        "\(event.exchange) \(event.message.type ?? "") \(object["request_id"]?.string ?? "")")
                }
                #expect(missing.isEmpty)
            }
        }
    }
}
