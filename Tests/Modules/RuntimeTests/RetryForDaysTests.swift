import CarameloAMQP
import CarameloContract
import Testing

@testable import CarameloRuntime

@Suite("Retries for days")
struct RetryForDaysTests {
    private func delivery(_ headers: AMQPTable, from queue: String = "work") -> Delivery {
        var message = AMQPMessage(body: [1])
        message.headers = headers
        let amqp = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: false, exchange: "", routingKey: queue, message: message)
        return Delivery(amqp, from: queue, epoch: 1)
    }

    @Test("repeat the last delay for five days", arguments: [false, true])
    func days(isFast: Bool) {
        let retrySchedule = RetrySchedule(fast: isFast)
        var message = AMQPMessage(body: [1])
        var waited = 0
        while true {
            let next = delivery(message.headers).retried("full", on: retrySchedule, by: "s", forDays: true)
            guard let delay = retrySchedule.delays.first(where: { $0.name == next.exchange }) else {
                #expect(next.exchange == Exchange.deadLetters)
                break
            }
            waited += delay.milliseconds
            message = next.message
        }
        let days = Double(waited) / 86_400_000 * (isFast ? 10 : 1)
        #expect((4.9...5.1).contains(days))
        // An ordinary failure makes the message a dead letter.
        #expect(delivery(message.headers).retried("why", on: retrySchedule, by: "s").exchange == Exchange.deadLetters)
    }

    @Test("a requeued message goes to the queue that it came from, with its counters unchanged")
    func requeue() {
        let requeued = delivery([FailureHeader.attempts: .int(7)]).requeued
        #expect(requeued.exchange.isEmpty && requeued.routingKey == "work")
        #expect(requeued.message.headers[FailureHeader.attempts] == .int(7))
        let queue = QueueName.notifierSettled
        let quarantined = delivery([FailureHeader.starts: .int(2)], from: queue).requeued
        #expect(quarantined.routingKey == QueueName.quarantine(of: queue))
        #expect(quarantined.message.headers[FailureHeader.starts] == .int(2))
    }
}
