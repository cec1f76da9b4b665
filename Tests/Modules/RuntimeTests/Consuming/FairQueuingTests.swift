import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloRuntime

@Suite("Fair queuing of publishers' queries") struct FairQueuingTests {
    /// Queries whose correlation ids are the publisher's name and a number.
    private func queries(
        of name: String, _ numbers: ClosedRange<Int>, key: String = "query.flights", login: String? = nil, size: Int = 2
    ) -> [Delivery] {
        numbers.map { number in
            var query = SampleMessage(key, [UInt8](repeating: 32, count: size))
            query.message.appID = name
            query.message.userID = login
            query.message.correlationID = "\(name)\(number)"
            return query.delivery(from: QueueName.intakeLists, place: number)
        }
    }

    private func take(_ limit: Int, from buffer: DeliveryBuffer) async -> String {
        await (buffer.take(limit) ?? []).compactMap(\.message.correlationID).joined(separator: " ")
    }

    @Test("a publisher that arrives behind a backlog is served in the current round, and keeps its own order")
    func rounds() async {
        let buffer = DeliveryBuffer(usesFairQueuing: true)
        buffer.put(queries(of: "a", 1...7))
        #expect(await take(2, from: buffer) == "a1 a2")
        buffer.put(queries(of: "b", 1...2) + queries(of: "c", 1...1))
        #expect(await take(4, from: buffer) == "a3 b1 c1 a4")
        buffer.put(queries(of: "c", 2...2) + queries(of: "b", 3...3))
        #expect(await take(9, from: buffer) == "b2 c2 a5 b3 a6 a7")
    }

    @Test("a login or a name in the routing key counts as one publisher, regardless of `app_id`")
    func identity() async {
        let buffer = DeliveryBuffer(usesFairQueuing: true)
        for name in ["a", "b"] { buffer.put(queries(of: name, 1...1, login: "crawler")) }
        buffer.put(queries(of: "c", 1...1, key: "query.bookings.crawler") + queries(of: "d", 1...1))
        #expect(await take(9, from: buffer) == "a1 d1 b1 c1")
    }

    @Test("commands keep the order of their queue")
    func commands() async {
        let buffer = DeliveryBuffer()
        buffer.put(queries(of: "a", 1...2) + queries(of: "b", 1...1))
        #expect(await take(9, from: buffer) == "a1 a2 b1")
        let usesFairQueuing = { (queue: String, batch: Int) in
            Subscription(queue, batchLimit: batch) { _ in [] }.usesFairQueuing
        }
        #expect(usesFairQueuing(QueueName.intakeLists, 256) && usesFairQueuing(QueueName.statsQueries, 256))
        #expect(!usesFairQueuing(QueueName.intakeRequests, 256) && !usesFairQueuing(QueueName.deadLetterOperations, 8))
        #expect(!usesFairQueuing(QueueName.assistantQuestions, 1))
    }

    @Test("reading ahead stops at the count limit and at the size limit", arguments: [(2, 3_000), (65_536, 32)])
    func limits(size: Int, fitting: Int) async {
        let buffer = DeliveryBuffer(usesFairQueuing: true)
        buffer.put(queries(of: "a", 1...fitting - 1, size: size))
        #expect(buffer.hasRoom)
        buffer.put(queries(of: "b", 1...1, size: size))
        #expect(!buffer.hasRoom)
        _ = await buffer.take(1)
        #expect(buffer.hasRoom)
    }

    @Test("queries are acknowledged ahead once half of the prefetch is used, and not again when they are handled")
    func acknowledgements() {
        let consumer = TestConsumer(queue: QueueName.intakeLists)
        consumer.start()
        consumer.deliver(15)
        #expect(consumer.handle(at: 3) == [] && consumer.machine.readAhead() == [])
        consumer.deliver(1)
        #expect(consumer.machine.readAhead() == [.acknowledge(tag: 16, multiple: true)])
        #expect(consumer.handleAll() == [] && consumer.machine.isIdle)
        consumer.deliver(2)
        #expect(consumer.handleAll() == [.acknowledge(tag: 18, multiple: true)])
    }
}
