import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloSupport
import Testing

@testable import CarameloRuntime

private final class Log<Element: Sendable>: Sendable {
    private let entries = Locked<[Element]>([])

    var all: [Element] { entries.withLock { $0 } }

    func append(_ element: Element) { entries.withLock { $0.append(element) } }
}

/// A worker whose connections are never opened. The test confirms what the worker publishes.
private final class TestWorker: Sendable {
    let buffer: DeliveryBuffer
    let published = Log<OutgoingMessage>()
    let task: Task<Void, Never>
    private let confirms: AsyncStream<Void>.Continuation

    /// - Parameter ids: the message ids of the first batch.
    init(_ ids: String..., handle: @escaping @Sendable ([Delivery]) async throws -> [Disposition]) throws {
        let settings = try Settings(environment: { _ in nil })
        let service = ServiceContext(
            "tests", settings, PrometheusRegistry(), TracingSettings(settings, service: "tests"))
        let broker = BrokerAccess([Subscription(QueueName.intakeRequests, handle: handle)], service: service)
        let consumer = broker.consumers[0]
        let (confirmed, confirms) = AsyncStream<Void>.makeStream()
        let telemetry = QueueTelemetry(consumer.queue, consumer.buffer, consumer.workload, service.registry)
        let worker = Worker(consumer: consumer, broker: broker, telemetry: telemetry) {
            [published] messages throws(CancellationError) in
            for message in messages { published.append(message) }
            for await _ in confirmed { return }
            throw CancellationError()
        }
        self.confirms = confirms
        buffer = consumer.buffer
        buffer.put(ids.enumerated().map { Self.delivery($1, place: $0 + 1) })
        task = Task { await worker.run() }
    }

    static func delivery(_ id: String, place: Int) -> Delivery {
        var sample = SampleMessage(RoutingKey.bookingRequest, "{}")
        sample.message.messageID = id
        return sample.delivery(from: QueueName.intakeRequests, place: place)
    }

    /// The ids of the messages that the worker has released for acknowledgement.
    var acknowledged: [String] { buffer.finished.map(\.messageID) }

    /// Waits until the worker is publishing.
    @discardableResult
    func unconfirmed() async throws -> [OutgoingMessage] {
        try await eventually("a publication") { !published.all.isEmpty }
        return published.all
    }

    /// Confirms the publication, and shuts the worker down.
    func confirmAndStop() async {
        confirms.yield()
        buffer.close()
        await task.value
    }
}

extension Delivery {
    fileprivate var messageID: String { message.messageID ?? "" }

    fileprivate var result: OutgoingMessage {
        OutgoingMessage(to: "results", routingKey: messageID, message: AMQPMessage(body: []))
    }
}

@Suite("The worker, without a broker") struct WorkerTests {
    private struct Failure: Error {}

    @Test("a message is acknowledged, and its outbox entry deleted, only after the confirm")
    func confirmPrecedesAcknowledgement() async throws {
        let deleted = Log<String>()
        let worker = try TestWorker("a", "b") { batch in
            batch.map { delivery in .done([delivery.result.then { deleted.append(delivery.messageID) }])
            }
        }
        #expect(try await worker.unconfirmed().map(\.routingKey) == ["a", "b"])
        #expect(worker.acknowledged.isEmpty && deleted.all.isEmpty)
        await worker.confirmAndStop()
        #expect(worker.acknowledged == ["a", "b"] && deleted.all == ["a", "b"])
    }

    @Test("a failing message is retried alone, and the rest of its batch takes effect")
    func failingMessage() async throws {
        let worker = try TestWorker("a", "bad", "c") { batch in
            if batch.contains(where: { $0.messageID == "bad" }) { throw Failure() }
            // The failed batch may have stored these messages' effects, so their events must still be published.
            #expect(batch.allSatisfy { $0.isRepeat })
            return batch.map { .done([$0.result]) }
        }
        let messages = try await worker.unconfirmed()
        #expect(messages.map(\.exchange) == ["results", "retry.1s", "results"])
        #expect(messages.map { $0.message.headers[FailureHeader.attempts]?.int } == [nil, 1, nil])
        await worker.confirmAndStop()
        #expect(worker.acknowledged == ["a", "bad", "c"])
    }

    @Test("an unavailable server uses no attempt, and does not split the batch")
    func unavailableServer() async throws {
        let calls = Log<[Int]>()
        let worker = try TestWorker("a", "b") { batch in
            calls.append(batch.map(\.attempts))
            if calls.all.count < 3 { throw DependencyUnavailable("PostgreSQL", Failure()) }
            return batch.map { .done([$0.result]) }
        }
        #expect(try await worker.unconfirmed().map(\.exchange) == ["results", "results"])
        #expect(calls.all == [[0, 0], [0, 0], [0, 0]])
        await worker.confirmAndStop()
        #expect(worker.acknowledged == ["a", "b"])
    }

    @Test("a shutdown finishes the current batch, and leaves the waiting messages to the broker")
    func shutdown() async throws {
        let worker = try TestWorker("a") { batch in batch.map { .done([$0.result]) } }
        try await worker.unconfirmed()
        worker.buffer.put([TestWorker.delivery("b", place: 2)])
        worker.buffer.close()
        await worker.confirmAndStop()
        #expect(worker.acknowledged == ["a"] && worker.published.all.count == 1)
    }

    @Test("a worker that is stopped before the confirm acknowledges nothing")
    func stopBeforeConfirm() async throws {
        let worker = try TestWorker("a") { batch in batch.map { .done([$0.result]) } }
        try await worker.unconfirmed()
        worker.task.cancel()
        await worker.task.value
        #expect(worker.acknowledged.isEmpty)
    }

    @Test("a worker that is stopped while it waits for a server neither acknowledges nor retries")
    func stopDuringOutage() async throws {
        let calls = Log<Int>()
        let worker = try TestWorker("a") { batch in
            calls.append(batch.count)
            throw DependencyUnavailable("PostgreSQL", Failure())
        }
        try await eventually("the first attempt") { !calls.all.isEmpty }
        worker.task.cancel()
        await worker.task.value
        #expect(worker.acknowledged.isEmpty && worker.published.all.isEmpty)
    }
}
