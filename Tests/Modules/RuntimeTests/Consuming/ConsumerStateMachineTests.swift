import Testing

@testable import CarameloRuntime

@Suite("A consumer's state machine") struct ConsumerStateMachineTests {
    private let consumer = TestConsumer()
    private let subscribe = ConsumerStateMachine.Action.subscribe(prefetch: 32, priority: 10)

    @Test("the slow start fetches a message only after the previous suspect is acknowledged")
    func slowStart() {
        #expect(consumer.start(slowly: true) == [.openChannel, .fetch])
        #expect(consumer.handleAll().isEmpty)
        #expect(consumer.deliver(events: 2, isSuspect: true).isEmpty)
        #expect(consumer.handle(at: 0).isEmpty)
        #expect(consumer.handle(at: 0) == [.acknowledge(tag: 1, multiple: true), .fetch])
        #expect(!consumer.machine.isSubscribed)
        #expect(consumer.deliver() == [subscribe])
        #expect(consumer.machine.isSubscribed)
    }

    @Test("the slow start ends at an empty queue, but not by a reply on a closed channel")
    func emptyQueue() {
        consumer.start(slowly: true)
        #expect(consumer.fetchNothing(channel: consumer.machine.channel ^ 1).isEmpty)
        #expect(consumer.fetchNothing() == [subscribe])
        #expect(consumer.fetchNothing().isEmpty)
    }

    @Test("the slow start ends with the 64th suspect")
    func manySuspects() {
        consumer.start(slowly: true)
        for _ in 1...63 {
            #expect(consumer.deliver(isSuspect: true).isEmpty)
            #expect(consumer.handleAll().last == .fetch)
        }
        #expect(consumer.deliver(isSuspect: true) == [subscribe])
    }

    @Test("a withdrawn consumer stays stopped, and resumes once, on its other channel")
    func withdrawal() {
        consumer.start()
        let first = consumer.machine.channel
        #expect(consumer.machine.stop() == [.closeChannel])
        consumer.close()
        #expect(consumer.machine.stop().isEmpty)
        #expect(!consumer.machine.accepts(channel: first))
        #expect(consumer.start(isWithdrawn: true).isEmpty)
        #expect(consumer.stopIfStale(after: 600).isEmpty)
        #expect(!consumer.isPhantom(ready: 3))
        #expect(consumer.start() == [.openChannel, subscribe])
        #expect(consumer.start().isEmpty)
        #expect(!consumer.machine.accepts(channel: first))
        #expect(consumer.machine.accepts(channel: first ^ 1))
    }

    @Test("a message from before a reconnect does not acknowledge a new message with the same tag")
    func reconnect() {
        consumer.start()
        consumer.deliver()
        consumer.close()
        consumer.start()
        consumer.deliver()
        #expect(consumer.handle(at: 0).isEmpty)
        #expect(consumer.handle(at: 0) == [.acknowledge(tag: 1, multiple: true)])
    }

    @Test("messages are acknowledged out of order only if each message is a batch")
    func outOfOrder() {
        let single = TestConsumer(batchLimit: 1)
        for candidate in [consumer, single] {
            candidate.start()
            candidate.deliver(2)
        }
        #expect(consumer.handle(at: 1).isEmpty)
        #expect(consumer.handle(at: 0) == [.acknowledge(tag: 2, multiple: true)])
        #expect(single.handle(at: 1) == [.acknowledge(tag: 2, multiple: false)])
        #expect(single.handle(at: 0) == [.acknowledge(tag: 1, multiple: true)])
    }

    @Test("more than 32 MiB of messages cause one reconnect, and reduce the prefetch for 30 s")
    func largeMessages() {
        consumer.start()
        #expect(consumer.deliver(4, bytes: 8 << 20).isEmpty)
        #expect(consumer.deliver(bytes: 1) == [.reconnect])
        consumer.close()
        #expect(consumer.start().last == .subscribe(prefetch: 4, priority: 10))
        #expect(consumer.deliver(5, bytes: 8 << 20).isEmpty)
        #expect(consumer.stopIfStale(after: 30).isEmpty)
        #expect(consumer.stopIfStale(after: 1) == [.closeChannel])
        consumer.close()
        #expect(consumer.start().last == subscribe)
        #expect(consumer.deliver(bytes: 64 << 20).isEmpty)
    }

    @Test("on RabbitMQ 3, a consumer is replaced after five minutes of silence, unless it holds a message")
    func silence() {
        consumer.start()
        #expect(consumer.stopIfStale(after: 300).isEmpty)
        consumer.deliver()
        #expect(consumer.stopIfStale(after: 301).isEmpty)
        consumer.handleAll()
        #expect(consumer.stopIfStale(after: 0, distrustsSilence: false).isEmpty)
        #expect(consumer.stopIfStale(after: 0) == [.closeChannel])
    }

    @Test("a consumer is a phantom if messages are ready, and it neither holds nor receives any")
    func phantom() {
        consumer.start()
        #expect(!consumer.isPhantom(ready: 3, after: 1))
        #expect(!consumer.isPhantom(ready: 0))
        consumer.deliver()
        consumer.handleAll()
        #expect(!consumer.isPhantom(ready: 3))
        #expect(consumer.isPhantom(ready: 3))
        consumer.deliver()
        for _ in 1...2 { #expect(!consumer.isPhantom(ready: 3)) }
    }
}
