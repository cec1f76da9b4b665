import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The message for its next attempt after `error`, or a dead letter after the last attempt.
    /// - Parameter forDays: whether to use the long retry schedule.
    func retried(
        _ error: String, on retrySchedule: RetrySchedule, by service: String, forDays: Bool = false
    ) -> OutgoingMessage {
        guard replay == nil, let delay = retrySchedule.delay(after: attempts, forDays: forDays) else {
            return deadLetter(reason: DeadLetterReason.exhausted, detail: error, by: service)
        }
        return OutgoingMessage(to: delay.name, routingKey: queue, message: failed(error).fitting)
    }

    /// The message for another delivery after a delay, without a failed attempt.
    ///
    /// The copy of a redelivered message would look like a new one, although an earlier consumer may have stored its
    /// effect without publishing the events. Only an attempt can record that, so such a message is given one, once.
    func setAside(for delay: RetrySchedule.Delay) -> OutgoingMessage {
        let next = isRedelivered && attempts == 0 ? failed("delayed after a redelivery") : copy
        return OutgoingMessage(to: delay.name, routingKey: queue, message: next.fitting)
    }

    /// The message with its latest error and the number of its failures.
    func failed(_ error: String) -> AMQPMessage {
        var next = copy
        let error = AMQPValue.text(String(error.prefix(500)))
        let now = AMQPValue.text(Timestamp.now.description)
        next.headers[FailureHeader.attempts] = .int(Int64(attempts + 1))
        next.headers[FailureHeader.lastError] = error
        next.headers[FailureHeader.failedAt] = now
        if attempts == 0 {
            next.headers[FailureHeader.firstError] = error
            next.headers[FailureHeader.firstFailedAt] = now
        }
        return next
    }
}
