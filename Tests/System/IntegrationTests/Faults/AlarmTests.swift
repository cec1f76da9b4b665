import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Broker alarms", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct AlarmTests {
    private static let confirmed = 1_200
    private static let rejected = 300

    @Test("block the services that publish, but lose no message and no acknowledgement")
    func alarms() async throws {
        try await PrivateServers.with("alarms", only: "rabbitmq") { privateServers in
            for (setting, alarm, normal) in [
                ("set_vm_memory_high_watermark", "0.00001", "0.4"), ("set_disk_free_limit", "900GB", "50MB"),
            ] {
                let services = ["booking-intake", "candy-accounting", "stats", "dead-letter"]
                try await TestSystem.with(services, servers: privateServers.servers) { system in
                    try await attempt {
                        try await book(system) { try await privateServers.rabbitmqctl([setting, $0 ? alarm : normal]) }
                    } finally: {
                        try? await privateServers.rabbitmqctl([setting, normal])
                    }
                }
            }
        }
    }

    /// Builds a backlog, raises an alarm, and checks the services during and after the alarm.
    private func book(_ system: TestSystem, setAlarm: (Bool) async throws -> Void) async throws {
        let waiting = try await fillQueues(system)
        try await setAlarm(true)

        // A service that doesn't publish keeps working, and its acknowledgements reach the broker.
        try system.start("notifier")
        try await eventually("the notifier has handled all outcomes") {
            try await messages(in: "notifier.settled", system) == 0
        }
        // A service that publishes takes no more than its prefetch, and reports the reason.
        let pricing = try system.start("pricing")
        try await eventually("pricing reports that it is blocked") {
            let ready = try await pricing.get("readyz")
            return ready.status == 503 && ready.body.contains("publish blocked: the broker has an alarm")
        }
        #expect(try await pricing.get("metrics").body.contains(#"caramelo_broker_blocked{connection="publish"} 1"#))
        #expect(pricing.logged.contains("the broker is blocked by an alarm"))
        // The management API reports an alarm with a delay of a few seconds.
        try await eventually("the doctor names the alarm") {
            let doctor = try await run(
                TestEnvironment.binaries + "/dead-letter", ["doctor"],
                environment: system.environment.merging([
                    "ADMIN_URL": system.adminURL, "AMQP_URL": system.amqpURL(of: "monitor"),
                ]) { $1 })
            return doctor.status == 1 && doctor.output.contains("alarm: publishers are blocked")
        }
        try await eventually("the broker's statistics show what pricing holds") {
            try await messages(in: "pricing.accepted", system, "messages_unacknowledged") > 0
        }
        #expect(try await messages(in: "pricing.accepted", system) == waiting)
        #expect(try await messages(in: "pricing.accepted", system, "messages_unacknowledged") <= 512)
        #expect(try await system.bookings("status = 'confirmed'") == 0)

        try await setAlarm(false)
        try await eventually("all is counted") {
            try await system.report().bookingsConfirmed == Self.confirmed
        }
        try await system.ready()
        #expect(try await pricing.get("metrics").body.contains(#"caramelo_broker_blocked{connection="publish"} 0"#))
        #expect(try await pricing.get("metrics").body.contains("caramelo_reconnects_total") == false)
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("probe")
        var outcomes: Set<[UInt8]> = []
        while outcomes.count < Self.confirmed + Self.rejected {
            outcomes.insert(try #require(try raw.take(1).first).message.body)
        }
        #expect(try await system.deadLetters().isEmpty)
    }

    /// Fills the queues of the two services that don't run yet.
    /// - Returns: the number of messages that wait for pricing. Each may be a bundle.
    private func fillQueues(_ system: TestSystem) async throws -> Int {
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("probe", to: "booking_notifications")
        raw.close()
        var publisher = try RawChannel(system.amqpURL)
        for index in 0..<(Self.confirmed + Self.rejected) {
            var request = SampleRequest()
            if index % 5 == 0 { request.destination = "Nowhere" }
            try publisher.publish(request.body, key: "booking.request")
        }
        try await eventually("all requests are stored") {
            try await system.bookings() == Self.confirmed + Self.rejected
        }
        // On SIGTERM, booking-intake publishes all the events that it has stored.
        try await system.replace("booking-intake")
        try await system.ready()
        let waiting = try publisher.waiting(in: "pricing.accepted", arguments: ["x-queue-type": .text("quorum")])
        publisher.close()
        try await eventually("the broker's statistics show both backlogs") {
            let notifications = try await messages(in: "notifier.settled", system)
            return try await messages(in: "pricing.accepted", system) == waiting && notifications > 0
        }
        return waiting
    }

    private func messages(in queue: String, _ system: TestSystem, _ kind: String = "messages") async throws -> Int {
        let state = try await system.broker("GET", "queues/\(system.name)/\(queue)") as? [String: Any]
        return state?[kind] as? Int ?? -1
    }
}
