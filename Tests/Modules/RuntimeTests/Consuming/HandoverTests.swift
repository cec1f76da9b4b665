import CarameloContract
import Testing

@testable import CarameloRuntime

@Suite("A consumer whose replica changes its speed") struct HandoverTests {
    private let lowered = 10 - 2 * ConsumerStateMachine.maxPriority

    private func started(_ consumer: TestConsumer = TestConsumer(), grade: Int) -> TestConsumer {
        consumer.start()
        consumer.machine.grade = grade
        return consumer
    }

    private func adapt(_ consumer: TestConsumer, after seconds: Int = 0, finished: Int = 0)
        -> TestConsumer.Actions
    {
        consumer.now += .seconds(seconds)
        return consumer.machine.adaptPriority(
            finished: Array(consumer.unhandled.prefix(finished)), at: consumer.now)
    }

    @Test("subscribes again with a lower priority, and later with its own priority")
    func idle() {
        let consumer = started(grade: 2)
        for (grade, priority) in [(2, lowered), (0, 10)] {
            consumer.machine.grade = grade
            #expect(adapt(consumer) == [.closeChannel])
            consumer.close()
            #expect(consumer.start() == [.openChannel, .subscribe(prefetch: 32, priority: priority)])
            #expect(adapt(consumer).isEmpty)
        }
    }

    @Test("closes its channel as soon as it holds no unhandled message, and withholds nothing until then")
    func busy() {
        let consumer = started(grade: 2)
        consumer.deliver(3)
        #expect(adapt(consumer, finished: 2).isEmpty)
        #expect(!consumer.machine.withholdsAcks(at: consumer.now) && !consumer.machine.isHandoverDue(at: consumer.now))
        #expect(adapt(consumer, finished: 3) == [.closeChannel])
    }

    @Test("gives unfinished messages back after a second")
    func stuck() {
        let consumer = started(grade: 2)
        consumer.deliver()
        #expect(adapt(consumer).isEmpty && adapt(consumer, after: 1).isEmpty)
        #expect(consumer.machine.isHandoverDue(at: consumer.now))
        #expect(consumer.machine.handOver(consumers: 2, at: consumer.now) == [.closeChannel])
        consumer.close()
        #expect(consumer.start() == [.openChannel, .subscribe(prefetch: 32, priority: lowered)])
    }

    @Test("keeps working while it is alone, and gives its messages to a replica that comes later")
    func alone() {
        let consumer = started(grade: 4)
        consumer.deliver()
        #expect(adapt(consumer).isEmpty && adapt(consumer, after: 1).isEmpty)
        #expect(consumer.machine.handOver(consumers: 1, at: consumer.now).isEmpty)
        #expect(!consumer.machine.withholdsAcks(at: consumer.now) && !consumer.machine.isHandoverDue(at: consumer.now))
        #expect(adapt(consumer, after: 3).isEmpty && consumer.machine.isHandoverDue(at: consumer.now))
        #expect(consumer.machine.handOver(consumers: 2, at: consumer.now) == [.closeChannel])
    }

    @Test("finishes the mails in flight on its channel, and publishes the waiting mails again")
    func mails() {
        let consumer = started(TestConsumer(batchLimit: 1, prefetch: 8), grade: 2)
        consumer.deliver(3)
        #expect(adapt(consumer).isEmpty && adapt(consumer, after: 1).isEmpty)
        let actions = consumer.machine.handOver(consumers: 2, at: consumer.now)
        #expect(actions == [.cancel, .subscribe(prefetch: 8, priority: lowered), .republishWaiting])
        #expect(adapt(consumer, after: 60).isEmpty && !consumer.machine.isHandoverDue(at: consumer.now))
        #expect(consumer.handleAll() == [.acknowledge(tag: 3, multiple: true)])
    }

    @Test(
        "stays in reserve only while other consumers keep up",
        arguments: [
            ([0, 0, 40, 40, 0, 40, 0], 1, nil), ([0, 5, 9, 14], 1, 3), ([0], 0, 0),
        ] as [([Int], Int, Int?)])
    func reserve(readyMessages: [Int], consumers: Int, neededAt: Int?) {
        var reserve = Reserve()
        let needed = readyMessages.map { reserve.isNeeded(by: (messages: $0, consumers: consumers), at: .now) }
        #expect(needed.firstIndex(of: true) == neededAt)
        #expect(started(grade: 3).machine.belongsInReserve && !started(grade: 2).machine.belongsInReserve)
    }

    @Test("gives nothing back when it has become faster")
    func faster() {
        let consumer = TestConsumer()
        consumer.machine.grade = 2
        consumer.start()
        consumer.deliver()
        consumer.machine.grade = 0
        #expect(adapt(consumer).isEmpty && adapt(consumer, after: 60).isEmpty)
        #expect(!consumer.machine.isHandoverDue(at: consumer.now))
    }

    @Test("keeps its queries, and always takes its share of the health queries")
    func queries() {
        let consumer = started(TestConsumer(queue: QueueName.pricingQuotes), grade: 2)
        consumer.deliver()
        #expect(adapt(consumer) == [.cancel, .subscribe(prefetch: 32, priority: lowered - 10)])
        #expect(adapt(started(TestConsumer(queue: QueueName.health(of: .pricing)), grade: 2)).isEmpty)
    }

    @Test("keeps a lease until a faster replica is known")
    func lease() {
        let consumer = TestConsumer(prefetch: 256, needsLease: true)
        consumer.takeOver((messages: 0, consumers: 0))
        consumer.machine.grade = 3
        consumer.deliver()
        #expect(adapt(consumer, after: 60, finished: 1).isEmpty)
        consumer.machine.yieldLease(at: consumer.now)
        #expect(adapt(consumer).isEmpty)
        #expect(adapt(consumer, finished: 1) == [.closeChannel])
        #expect(adapt(consumer, after: 1).isEmpty && consumer.machine.isHandoverDue(at: consumer.now))
        #expect(consumer.machine.handOver(consumers: 1, at: consumer.now) == [.closeChannel])
    }
}
