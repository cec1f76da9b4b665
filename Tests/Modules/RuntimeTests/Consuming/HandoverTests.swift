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

    private func adapt(_ consumer: TestConsumer, after seconds: Int = 0, finished: Int = 0, withheld: Int = 0)
        -> TestConsumer.Actions
    {
        consumer.now += .seconds(seconds)
        return consumer.machine.adaptPriority(
            finished: Array(consumer.unhandled.prefix(finished)), withheld: withheld, at: consumer.now)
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

    @Test("finishes the messages that the workers have, and requeues only later messages")
    func busy() {
        let consumer = started(grade: 2)
        consumer.deliver(3)
        #expect(adapt(consumer).isEmpty)
        #expect(
            consumer.machine.withholdsAcks(at: consumer.now) && !consumer.machine.withholdsDeliveries(at: consumer.now))
        consumer.deliver(2)
        #expect(adapt(consumer, after: 2, finished: 2, withheld: 2).isEmpty)
        #expect(consumer.machine.withholdsDeliveries(at: consumer.now))
        #expect(adapt(consumer, finished: 3, withheld: 2) == [.closeChannel])
    }

    @Test("continues to work while a batch is stuck")
    func stuck() {
        let consumer = started(grade: 2)
        consumer.deliver()
        #expect(adapt(consumer).isEmpty && adapt(consumer, after: 16).isEmpty)
        #expect(
            !consumer.machine.withholdsAcks(at: consumer.now) && !consumer.machine.withholdsDeliveries(at: consumer.now)
        )
    }

    @Test("keeps its queries, and always takes its share of the health queries")
    func queries() {
        let consumer = started(TestConsumer(queue: QueueName.quotes), grade: 2)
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
    }
}
