import Testing

@testable import CarameloRuntime

/// Pairs of numbers are a queue's ready messages and consumers.
@Suite("The consumer of a queue with a lease") struct LeasedConsumerTests {
    private let consumer = TestConsumer(prefetch: 256, needsLease: true)
    private var isCollecting: Bool { consumer.machine.isCollectingFirstBatch(at: consumer.now) }

    @Test("starts only with a term, without a slow start, and with a lower priority in each term")
    func start() {
        #expect(consumer.start(slowly: true).isEmpty)
        #expect(consumer.takeOver((3, 0)) == [.openChannel, .subscribe(prefetch: 256, priority: 999_993)])
        #expect(consumer.takeOver(term: 8, (3, 0)).isEmpty)
        consumer.close()
        #expect(consumer.start().isEmpty)
        #expect(consumer.takeOver(term: 9, (3, 0)).last == .subscribe(prefetch: 256, priority: 999_991))
    }

    @Test("does not start if the queue gains a consumer or loses its leader, or the replica has withdrawn")
    func abortedTakeover() {
        #expect(consumer.takeOver((3, 0), then: (3, 1)).isEmpty)
        #expect(consumer.takeOver((3, 1), then: (3, 2)).isEmpty)
        #expect(consumer.takeOver((3, 0), then: (0, 0)).isEmpty)
        #expect(consumer.takeOver((3, 0), isWithdrawn: true).isEmpty)
        #expect(consumer.inspect((3, 0), isWithdrawn: true) == .unknown)
        #expect(consumer.inspect((3, 0)) == .counts(messages: 3, consumers: 0))
    }

    @Test("collects all ready redeliveries into its first batch, up to the prefetch", arguments: [3, 1_000])
    func firstBatch(ready: Int) {
        consumer.takeOver((ready, 0))
        consumer.deliver(min(ready, 256) - 1, isRedelivered: true)
        #expect(isCollecting)
        consumer.deliver(isRedelivered: true)
        #expect(!isCollecting)
    }

    @Test("after two zeros, collects until a new message arrives or 2 s have passed", arguments: [true, false])
    func unknownBacklog(timesOut: Bool) {
        consumer.takeOver((0, 0))
        consumer.now += .seconds(10)
        consumer.machine.subscribed(at: consumer.now)
        consumer.deliver(5, isRedelivered: true)
        consumer.now += .milliseconds(1_999)
        #expect(isCollecting)
        if timesOut { consumer.now += .milliseconds(1) } else { consumer.deliver() }
        #expect(!isCollecting)
    }

    @Test("is idle only if it holds nothing and the leader reports an empty queue")
    func idle() {
        consumer.takeOver((1, 0))
        consumer.deliver()
        #expect(consumer.inspect((0, 1)) == .busy)
        consumer.handleAll()
        #expect(consumer.inspect((1, 1)) == .busy)
        #expect(consumer.inspect((0, 0)) == .busy)
        #expect(consumer.inspect((0, 1)) == .idle(term: 7, delivered: 1))
    }

    @Test("yields to a second consumer, but only after acknowledging its messages")
    func shared() {
        consumer.takeOver((1, 0))
        consumer.deliver()
        #expect(consumer.inspect((0, 2)) == .busy)
        consumer.handleAll()
        #expect(consumer.inspect((0, 2)) == .unknown)
        #expect(consumer.machine.state == .stopped)
    }

    @Test("keeps an idle lease until the leader stops counting the lost consumers")
    func lostConsumers() {
        consumer.takeOver((0, 1))
        #expect(consumer.replaceIfStale(after: 31).isEmpty)
        #expect(consumer.inspect((0, 0)) == .busy)
        #expect(consumer.inspect((0, 2)) == .idle(term: 7, delivered: 0))
        #expect(consumer.inspect((0, 1)) == .released(term: 7))
        #expect(consumer.machine.state == .stopped)
    }

    @Test("stops after a failed batch of the current term only")
    func failedBatch() {
        consumer.takeOver((1, 0))
        #expect(consumer.machine.batchFailed(term: 6).isEmpty)
        #expect(consumer.machine.batchFailed(term: 7) == [.closeChannel])
    }
}
