import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite(
    "A queue that the operator has not declared", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct MissingQueueTests {
    @Test("does not stop the work that does not need the queue")
    func unrelatedWork() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            for queue in [QueueName.assistantQuestions, "pricing.health"] {
                try await system.broker("DELETE", "queues/\(system.name)/\(queue)")
            }
            for service in TestSystem.services { try system.start(service) }
            try await system.ready()
            try await eventually("health has only a note") {
                let report = try await system.health()
                return report.isWell && report.text.contains("topology_missing")
            }
            for queue in [QueueName.pricingQuotes, QueueName.intakeChanges] {
                try await system.broker("DELETE", "queues/\(system.name)/\(queue)")
            }
            try await eventually("health names the queues") {
                let report = try await system.health()
                return !report.isWell && report.text.contains("missing: booking-intake.changes, pricing.quotes")
            }
            #expect(try await system.book().status == .confirmed)
            try await system.declareTopology()
            try await eventually("all queues are consumed again") { try await system.health().isWell }
        }
    }

    @Test("misses no events, even if they are also routed to queues that exist")
    func sharedEvents() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: true) { system in
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await system.broker("DELETE", "queues/\(system.name)/\(QueueName.candyConfirmed)")
            try await eventually("booking-intake has noticed") { intake.logged.contains("incomplete topology") }
            try await system.client.publish(ClientMessage("booking.request", SampleRequest().body), timeout: .hang)
            try await eventually("the confirmation waits") {
                try await intake.get("readyz").body.contains("publishing to \(QueueName.candyConfirmed)")
            }
            // Freeze the service while the definitions are imported, so that it never sees the queue without its
            // bindings.
            intake.signal(SIGSTOP)
            try await system.declareTopology()
            intake.signal(SIGCONT)
            try await eventually("the confirmation is in the queue") {
                try await system.health().text.contains("candy-accounting is not consuming; ")
            }
            try await system.ready()
        }
    }
}
