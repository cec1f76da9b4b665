import CarameloAMQP
import CarameloContract
import CarameloSupport
import Glibc
import Testing

@Suite("A crawler's searches", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FairQueuingTests {
    private static let backlog = 600

    /// Stores flights, and returns a channel that receives the replies.
    private func prepare(_ system: TestSystem) async throws -> RawChannel {
        _ = try await system.stored(
            """
            WITH added AS (
                INSERT INTO flights (flight_id, destination, departs_at, seats)
                SELECT 'F' || n, 'San Andrés', '2100-01-01Z', 9 FROM generate_series(1, 100) n)
            SELECT 0
            """)
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("answers")
        return raw
    }

    /// Queues a crawler's searches and then a customer's search while booking-intake is frozen.
    private func queueSearches(_ system: TestSystem, on raw: inout RawChannel) throws {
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
        _ = try raw.counts(of: QueueName.intakeLists)
    }

    @Test("do not make another publisher's search wait for the whole backlog")
    func otherPublisher() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            var raw = try await prepare(system)
            // A replica can reorder only the searches that it has received. While a busy broker delivers them no faster
            // than the replica answers, the backlog stays in the queue, so the searches are repeated.
            try await eventually("the customer's search overtakes the crawler's searches") {
                try queueSearches(system, on: &raw)
                let answered = try raw.take(Self.backlog + 1).map(\.message.correlationID)
                // In FIFO order, at most two batches of the crawler's searches could finish after the customer's search.
                return try #require(answered.firstIndex(of: "\(Self.backlog)")) < Self.backlog - 100
            }
        }
    }

    @Test("are requeued when a replica that has prefetched them shuts down")
    func shutdown() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            var raw = try await prepare(system)
            try queueSearches(system, on: &raw)
            var answered: Set<String> = []
            while !answered.contains("\(Self.backlog)") {
                answered.insert(try #require(try raw.take(1).first?.message.correlationID))
            }
            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGTERM)
            #expect(await intake.end() == 0)
            try raw.consume(QueueName.intakeLists)
            while answered.count <= Self.backlog {
                answered.insert(try #require(try raw.take(1).first?.message.correlationID))
            }
            #expect(answered.count == Self.backlog + 1)
        }
    }
}
