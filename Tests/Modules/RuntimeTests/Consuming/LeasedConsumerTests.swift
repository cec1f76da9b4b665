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
        #expect(consumer.takeOver((0, 1), then: (0, 0)).isEmpty)
    }

    @Test("collects all ready redeliveries into its first batch, up to the prefetch", arguments: [3, 1_000])
    func firstBatch(ready: Int) {
        consumer.takeOver((ready, 0))
        consumer.deliver(min(ready, 256) - 1, isRedelivered: true)
        #expect(isCollecting)
        consumer.deliver(isRedelivered: true)
        #expect(!isCollecting)
    }

    @Test("after counts of (0, 0), collects until a new message arrives or 2 s have passed", arguments: [true, false])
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

    @Test("forgets lost consumers that the leader stops counting, and never counts a new consumer as lost")
    func lostConsumers() {
        consumer.takeOver((0, 1))
        for (consumers, lost) in [(0, 1), (2, 1), (3, 1), (1, 0), (2, 0)] {
            consumer.machine.counted((0, consumers))
            #expect(consumer.machine.term?.lostConsumers == lost)
        }
    }

    @Test("stops after a failed batch of the current term only")
    func failedBatch() {
        consumer.takeOver((1, 0))
        #expect(consumer.machine.end(term: 6).isEmpty)
        #expect(consumer.machine.end(term: 7) == [.closeChannel])
    }
}
