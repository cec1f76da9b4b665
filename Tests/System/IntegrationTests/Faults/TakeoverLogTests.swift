import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The log of a takeover", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct TakeoverLogTests {
    /// The number of redelivered messages in each of a replica's takeover lines about a queue.
    private func takeovers(of queue: String, by replica: ServiceProcess) -> [Int] {
        replica.logged.split(separator: "\n").filter { $0.contains("took over") && $0.contains(queue) }
            .compactMap { $0.firstMatch(of: /redelivered\W+(\d+)/).flatMap { Int($0.1) } }
    }

    @Test("has the number of messages that the lost replica held")
    func redelivered() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let first = system.replicas(of: "pricing")[0]
            _ = try await system.book()
            first.signal(SIGSTOP)
            for count in 1...3 {
                try await system.client.publish(ClientMessage("booking.request", SampleRequest().body), timeout: .hang)
                try await eventually("it is pending") { try await system.bookings("status = 'pending'") == count }
            }
            let second = try system.start("pricing")
            first.signal(SIGKILL)
            try await eventually("all are confirmed") { try await system.bookings("status = 'pending'") == 0 }
            try await eventually("it is logged") { !takeovers(of: QueueName.pricingAccepted, by: second).isEmpty }
            // The first booking's message may have been unacknowledged, too.
            #expect((1...4).contains(takeovers(of: QueueName.pricingAccepted, by: second).reduce(0, +)))
            #expect(takeovers(of: QueueName.pricingAccepted, by: first).isEmpty)
        }
    }

    @Test("has one line for a lease, even without redeliveries")
    func lease() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let first = system.replicas(of: "booking-intake")[0]
            try await eventually("it has the lease") {
                first.logged.split(separator: "\n").contains {
                    $0.contains("lease acquired") && $0.contains(QueueName.intakeAftersales)
                }
            }
            let second = try system.start("booking-intake")
            first.signal(SIGKILL)
            try await eventually("it is logged") { !takeovers(of: QueueName.intakeAftersales, by: second).isEmpty }
            #expect(takeovers(of: QueueName.intakeAftersales, by: second) == [0])
        }
    }
}
