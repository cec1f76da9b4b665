import CarameloContract
import Testing

@testable import CarameloRuntime

@Suite("A consumer's prefetch") struct PrefetchTests {
    private let consumer = TestConsumer()

    @Test("stays small under a steady load")
    func steady() {
        #expect(Set(consumer.prefetches(after: Array(repeating: 10, count: 100))) == [32])
    }

    @Test("grows under a backlog, and shrinks when the backlog is gone")
    func backlog() {
        #expect(consumer.prefetches(after: [32, 128, 512, 1_024]) == [128, 512, 1_024, 1_024])
        #expect(consumer.prefetches(after: [600, 600, 600], taking: .seconds(1)) == [1_024, 1_024, 1_024])
        #expect(consumer.prefetches(after: [40, 40, 40], taking: .seconds(1)).last == 128)
        #expect(!consumer.machine.isIdle)
        #expect(consumer.prefetches(after: [0, 0], taking: .seconds(1)).last == 32)
        #expect(consumer.machine.isIdle)
    }

    @Test("changes with a higher priority and valid tags, and starts small on a new channel")
    func resize() {
        consumer.start()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch() == [.subscribe(prefetch: 128, priority: 11)])
        #expect(consumer.handleAll() == [.acknowledge(tag: 32, multiple: true)])
        consumer.close()
        #expect(consumer.start().last == .subscribe(prefetch: 32, priority: 10))
    }

    @Test("does not grow while the handler is stuck, or the service is stopping")
    func stuck() {
        consumer.start()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch(hasHandled: false).isEmpty)
        #expect(consumer.adaptPrefetch(isShuttingDown: true).isEmpty)
    }

    @Test("grows only as far as the messages fit into memory")
    func large() { #expect(consumer.prefetches(after: [32, 64], bytes: 512 << 10) == [64, 64]) }

    @Test("is fixed for queries, and for a subscription with an explicit prefetch")
    func fixed() {
        let queries = TestConsumer(queue: QueueName.intakeQueries)
        #expect(queries.start().last == .subscribe(prefetch: 32, priority: nil))
        #expect(queries.prefetches(after: [32]) == [32])
        #expect(TestConsumer(prefetch: 100).prefetches(after: [100, 0, 0], taking: .seconds(5)) == [100, 100, 100])
    }
}

extension TestConsumer {
    /// Delivers and handles batches of these sizes, and returns the prefetch after each batch.
    fileprivate func prefetches(after batches: [Int], bytes: Int = 200, taking time: Duration = .milliseconds(50))
        -> [UInt16]
    {
        start()
        return batches.map { count in
            deliver(count, bytes: bytes)
            now += time
            _ = adaptPrefetch(hasHandled: count > 0)
            handleAll()
            return machine.prefetch.size
        }
    }
}
