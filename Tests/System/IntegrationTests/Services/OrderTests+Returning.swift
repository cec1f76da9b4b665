import CarameloContract
import CarameloSupport
import Testing

extension OrderTests {
    @Test("--return-commands moves the stored commands back to their queues, in order")
    func returning() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: true) { system in
            let shop = try Shop(system)
            let names = (1...30).map { "Name \($0)" }
            try shop.request("b")
            let commands = try shop.rename("b", to: names) + [shop.command("cancel", "b")]
            try await shop.wait("all are stored") { try await system.storedCommands() == commands.count }
            await system.endServices()

            let login = ["AMQP_URL": system.amqpURL(of: "booking-intake"), "HTTP_PORT": "0"]
            // The second run finds nothing.
            for _ in 1...2 {
                let done = try await run(
                    TestEnvironment.binaries + "/booking-intake", ["--return-commands"],
                    environment: system.environment.merging(login) { $1 })
                #expect(done.status == 0, "\(done)")
                #expect(try await system.storedCommands() == 0)
                try await shop.wait("each is in its queue once") {
                    try shop.counts(of: QueueName.aftersales)?.messages == commands.count
                }
            }
            #expect(shop.answers.isEmpty)

            for service in ["booking-intake", "pricing"] { try system.start(service) }
            try await shop.expectDone(commands)
            try await shop.expectNames(of: "b", names)
            #expect(try await system.bookings("status = 'cancelled'") == 1)
        }
    }
}
