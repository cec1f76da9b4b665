import CarameloContract
import Testing

@testable import CarameloRuntime

@Suite("A consumer's prefetch") struct PrefetchTests {
    private let consumer = TestConsumer()

    @Test("stays small under a steady load")
    func steady() {
        #expect(Set(consumer.prefetches(after: Array(repeating: 10, count: 100))) == [32])
    }

    @Test("grows under a backlog, and starts small again when the backlog is gone")
    func backlog() {
        #expect(consumer.prefetches(after: [32, 128, 512, 1_024]) == [128, 512, 1_024, 1_024])
        #expect(consumer.prefetches(after: [600, 600, 600], taking: .seconds(1)) == [1_024, 1_024, 1_024])
        #expect(!consumer.machine.isIdle)
        #expect(consumer.prefetches(after: [40, 40, 40, 40], taking: .seconds(1)).last == 128)
        #expect(consumer.prefetches(after: [0, 0, 0], taking: .seconds(1)).last == 32)
        #expect(consumer.machine.isIdle)
    }

    @Test("grows only when all held messages are handled, and admits no message until then")
    func growth() {
        consumer.start()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch(finished: 31).isEmpty)
        #expect(consumer.machine.withholdsAcks(at: consumer.now))
        #expect(consumer.adaptPrefetch() == [.cancel, .subscribe(prefetch: 128, priority: 10)])
        #expect(!consumer.machine.withholdsAcks(at: consumer.now))
        #expect(consumer.handleAll() == [.acknowledge(tag: 32, multiple: true)])
    }

    @Test("is reset only when all held messages are handled")
    func reset() {
        #expect(consumer.prefetches(after: [32, 2], taking: .seconds(1)) == [128, 128])
        consumer.deliver(2)
        consumer.now += .seconds(1)
        #expect(consumer.adaptPrefetch(finished: 1).isEmpty)
        #expect(consumer.adaptPrefetch() == [.closeChannel])
    }

    @Test("lets later messages pass a stuck batch, and grows after that batch")
    func stuckBatch() {
        consumer.start()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch(finished: 1).isEmpty)
        consumer.now += .seconds(1)
        #expect(consumer.adaptPrefetch(finished: 1).isEmpty && !consumer.machine.withholdsAcks(at: consumer.now))
        #expect(consumer.handle(at: 31) == [.acknowledge(tag: 32, multiple: false)])
        consumer.handleAll()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch(finished: 1).isEmpty && consumer.machine.withholdsAcks(at: consumer.now))
    }

    @Test("does not grow while the handler is stuck, or the service is stopping")
    func stuck() {
        consumer.start()
        consumer.deliver(32)
        #expect(consumer.adaptPrefetch(finished: 0).isEmpty)
        #expect(consumer.adaptPrefetch(isShuttingDown: true).isEmpty)
        #expect(!consumer.machine.withholdsAcks(at: consumer.now))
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
            if adaptPrefetch() == [.closeChannel] {
                close()
                start()
            }
            handleAll()
            return machine.prefetch.size
        }
    }
}
