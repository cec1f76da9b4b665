import Testing

@testable import CarameloRuntime

@Suite("What a consumer decides") struct ConsumerTests {
    private var consumer = Consumer(
        subscription: Subscription("queue", prefetch: 100) { _ in [] }, buffer: DeliveryBuffer(), channel: 2)

    @Test("it fetches a message only when the one before is handled, until one is no suspect")
    mutating func startsSlowly() {
        consumer.start = SlowStart()
        #expect(consumer.nextStep() == .fetch)
        #expect(consumer.nextStep() == nil)
        let place = consumer.acks.note(1, 1)
        consumer.start?.note(isSuspect: true)
        #expect(consumer.nextStep() == nil)
        _ = consumer.acks.finish([place])
        #expect(consumer.nextStep() == .fetch)
        consumer.start?.note(isSuspect: false)
        #expect(consumer.nextStep() == .consume)
        #expect(consumer.nextStep() == nil)
    }

    @Test("it takes fewer messages ahead while they are large, for half a minute")
    mutating func limitsBytes() {
        for tag in 1...4 { _ = consumer.acks.note(UInt64(tag), 1, size: 8 << 20) }
        #expect(consumer.reducedPrefetch == nil && !consumer.isStale(now: .now + .seconds(31)))
        _ = consumer.acks.note(5, 1, size: 1)
        #expect(consumer.reducedPrefetch == 4)
        consumer.prefetch = 4
        #expect(consumer.reducedPrefetch == nil && !consumer.isStale(now: consumer.consumedSince))
        #expect(consumer.isStale(now: .now + .seconds(31)))
    }

    @Test("it is a phantom if messages wait and none has come since the last check")
    mutating func phantom() {
        let start = consumer.lastDeliveryAt
        let later = consumer.lastDeliveryAt + .seconds(5)
        var found = [consumer.isPhantom(waiting: 3, now: start), consumer.isPhantom(waiting: 0, now: later)]
        consumer.delivered += 1
        found += [consumer.isPhantom(waiting: 3, now: later), consumer.isPhantom(waiting: 3, now: later)]
        #expect(found == [false, false, false, true])
    }

    @Test("it takes nothing and is left alone while it is paused")
    mutating func paused() {
        let later = ContinuousClock.now + .seconds(31)
        #expect(consumer.accepts(channel: 2) && !consumer.accepts(channel: 3) && consumer.isStale(now: later))
        consumer.isPaused = true
        #expect(!consumer.accepts(channel: 2) && !consumer.isStale(now: later))
    }
}
