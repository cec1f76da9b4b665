import CarameloAMQP
import CarameloContract
import CarameloSupport
import Glibc
import Testing

@Suite("A crawler's searches", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FairQueuingTests {
    private static let backlog = 600

    /// Queues a crawler's searches and then a customer's search while booking-intake is frozen.
    private func queueSearches(_ system: TestSystem) async throws -> RawChannel {
        _ = try await system.stored(
            """
            WITH added AS (
                INSERT INTO flights (flight_id, destination, departs_at, seats)
                SELECT 'F' || n, 'San Andrés', '2100-01-01Z', 9 FROM generate_series(1, 100) n)
            SELECT 0
            """)
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("answers")
        let intake = system.replicas(of: "booking-intake")[0]
        intake.signal(SIGSTOP)
        defer { intake.signal(SIGCONT) }
        for number in 0...Self.backlog {
            var search = AMQPMessage(body: Array("{}".utf8))
            search.appID = number < Self.backlog ? "crawler" : "shop"
            search.correlationID = "\(number)"
            search.replyTo = "answers"
            try raw.publish(search, to: "bookings", key: "query.flights")
        }
        _ = try raw.counts(of: QueueName.lists)
        return raw
    }

    @Test("do not make another publisher's search wait for the whole backlog")
    func otherPublisher() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            var raw = try await queueSearches(system)
            var earlier = 0
            while try #require(try raw.take(1).first).message.correlationID != "\(Self.backlog)" { earlier += 1 }
            // In FIFO order, at most two batches of the crawler's searches could finish after the customer's search.
            #expect(earlier < Self.backlog - 100)
        }
    }

    @Test("are requeued when a replica that has prefetched them shuts down")
    func shutdown() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            var raw = try await queueSearches(system)
            var answered: Set<String> = []
            while !answered.contains("\(Self.backlog)") {
                answered.insert(try #require(try raw.take(1).first?.message.correlationID))
            }
            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGTERM)
            #expect(await intake.end() == 0)
            try raw.consume(QueueName.lists)
            while answered.count <= Self.backlog {
                answered.insert(try #require(try raw.take(1).first?.message.correlationID))
            }
            #expect(answered.count == Self.backlog + 1)
        }
    }
}
