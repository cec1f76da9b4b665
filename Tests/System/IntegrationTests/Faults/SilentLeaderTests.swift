import CarameloClient
import CarameloSupport
import Foundation
import Testing

/// If a queue's leader doesn't answer within 250 ms, RabbitMQ reports no messages and no consumers.
@Suite("Queues with a silent leader", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SilentLeaderTests {
    @Test("are not mistaken for queues without a consumer")
    func presence() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            try await system.with(.suspended, ["dead-letter.operations"]) {
                let isConsumed = try await system.client.isConsumed("dead-letter.operations", within: .zero)
                #expect(isConsumed)
            }
            #expect(try await system.client.isConsumed("dead-letter.operations", within: .hang))
            await system.endServices()
            #expect(try await !system.client.isConsumed("dead-letter.operations", within: .seconds(1)))
        }
    }
}
