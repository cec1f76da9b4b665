import CarameloSupport
import Testing

@Suite("Stuck bookings", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct StuckTests {
    @Test("are found, however far their numbers are apart")
    func farApart() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: false) { system in
            var raw = try RawChannel(system.amqpURL)
            for (count, number) in [99_999, 199_999, 750_000].enumerated() {
                _ = try await system.stored("SELECT setval(pg_get_serial_sequence('bookings', 'number'), \(number))")
                try raw.publish(SampleRequest().body, key: "booking.request")
                try await eventually("it is stored") { try await system.bookings() == count + 1 }
            }
            await system.endServices()
            try await system.broker("DELETE", "queues/\(system.name)/pricing.accepted")
            try system.start("pricing")
            let intake = try system.start("booking-intake")
            try await eventually("all are confirmed", within: 120) {
                try await system.bookings("status = 'confirmed'") == 3
            }
            #expect(intake.logged.contains("stuck bookings are sent on their way again"))
        }
    }
}
