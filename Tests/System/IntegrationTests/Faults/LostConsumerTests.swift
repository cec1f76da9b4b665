import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// RabbitMQ can lose a consumer when a queue's leader moves. The connection, the channel and the queue still respond,
/// but no message is delivered.
@Suite("Lost consumers", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LostConsumerTests {
    /// Erlang code that sets `Queue` to the queue's name and `Leader` to its process.
    private func queue(_ name: String, _ system: TestSystem) -> String {
        """
        Queue = rabbit_misc:r(<<"\(system.name)">>, queue, <<"\(name)">>),
        {ok, Record} = rabbit_amqqueue:lookup(Queue), Leader = amqqueue:get_pid(Record),
        """
    }

    @Test("are detected, and replaced on a new connection")
    func noticed() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            #expect(try await system.book().status == .confirmed)
            try await TestEnvironment.evaluate(
                queue("pricing.accepted", system) + """
                    [ra:process_command(Leader, rabbit_fifo:make_checkout({Tag, Channel}, cancel, #{}))
                        || {Channel, Tag, _, _, _, _, _, _} <- rabbit_amqqueue:consumers(Record)].
                    """)
            let start = ContinuousClock.now
            #expect(try await system.book().status == .confirmed)
            #expect(pricing.logged.contains("the consumer receives nothing"))
            print("lost consumer: replaced after \(ContinuousClock.now - start)")
            try await system.ready()
            #expect(pricing.isRunning)
        }
    }

    @Test("stall only their queue if a new connection doesn't help")
    func stalled() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], isLong: true) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            // pricing reports readiness before it has subscribed. A confirmed booking proves the subscription.
            #expect(try await system.book().status == .confirmed)
            // Makes the queue serve only its first consumer. The delivery limit and the timeout must equal the broker's
            // values, or RabbitMQ 4 soon resets the configuration.
            pricing.signal(SIGSTOP)
            var raw = try RawChannel(system.amqpURL)
            try await TestEnvironment.evaluate(
                queue("pricing.accepted", system) + """
                    [ra:process_command(Leader, rabbit_fifo:make_checkout({Tag, Channel}, cancel, #{}))
                        || {Channel, Tag, _, _, _, _, _, _} <- rabbit_amqqueue:consumers(Record)],
                    ra:process_command(Leader, rabbit_fifo:make_update_config(#{
                        name => element(1, Leader), queue_resource => Queue, dead_letter_handler => undefined,
                        single_active_consumer_on => true, delivery_limit => 20,
                        consumer_disconnected_timeout => application:get_env(rabbit, consumer_disconnected_timeout, 60000),
                        become_leader_handler => {rabbit_quorum_queue, become_leader, [Queue]}})).
                    """)
            // RabbitMQ 4 would hand the queue over to a consumer with a higher priority.
            try raw.consume("pricing.accepted", priority: .max)
            pricing.signal(SIGCONT)
            for _ in 0..<20 { try raw.publish(SampleRequest().body, key: "booking.request") }
            try await eventually("pricing reports the stall") {
                try raw.hold()
                return try await pricing.isStalled("pricing.accepted")
            }
            #expect(try await !pricing.isStalled("pricing.quotes"))
            raw.close()
        }
    }
}
