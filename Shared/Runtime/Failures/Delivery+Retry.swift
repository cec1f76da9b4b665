import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The message for its next attempt after `error`, or a dead letter after the last attempt.
    /// - Parameter forDays: whether to use the long retry schedule.
    func retried(
        _ error: String, on retrySchedule: RetrySchedule, by service: String, forDays: Bool = false
    ) -> OutgoingMessage {
        guard replayID == nil, let delay = retrySchedule.delay(after: attempts, forDays: forDays) else {
            return deadLetter(reason: DeadLetterReason.exhausted, detail: error, by: service)
        }
        return OutgoingMessage(to: delay.name, routingKey: queue, message: copyRecordingFailure(error).trimmedToFrame)
    }

    /// The message for another delivery after a delay, without a failed attempt.
    ///
    /// The copy of a redelivered message would look like a new one, although an earlier consumer may have stored its
    /// effect without publishing the events. Only an attempt can record that, so such a message is given one, once.
    func setAside(for delay: RetrySchedule.Delay) -> OutgoingMessage {
        let outgoing =
            isRedelivered && attempts == 0 ? copyRecordingFailure("delayed after a redelivery") : copyForRepublishing
        return OutgoingMessage(to: delay.name, routingKey: queue, message: outgoing.trimmedToFrame)
    }

    /// The message with its latest error and the number of its failures.
    func copyRecordingFailure(_ error: String) -> AMQPMessage {
        var outgoing = copyForRepublishing
        let error = AMQPValue.text(String(error.prefix(500)))
        let now = AMQPValue.text(Timestamp.now.description)
        outgoing.headers[FailureHeader.attempts] = .int(Int64(attempts + 1))
        outgoing.headers[FailureHeader.lastError] = error
        outgoing.headers[FailureHeader.failedAt] = now
        if attempts == 0 {
            outgoing.headers[FailureHeader.firstError] = error
            outgoing.headers[FailureHeader.firstFailedAt] = now
        }
        return outgoing
    }
}
