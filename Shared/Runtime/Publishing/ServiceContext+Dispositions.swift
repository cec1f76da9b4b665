import CarameloAMQP
import CarameloContract
import Logging

/// Turns dispositions into messages to publish, replies, logs and metrics.
extension ServiceContext {
    /// Applies a handler's disposition: sends the replies, and logs and counts any failure.
    /// - Parameter isQuery: whether the message is a query. A query is never retried or made a dead letter.
    /// - Returns: the messages that the caller must publish before it acknowledges the delivery.
    func apply(
        _ disposition: Disposition, to delivery: Delivery, _ replier: Replier, isQuery: Bool = false
    ) -> [OutgoingMessage] {
        PublisherTelemetry.shared.record(disposition, on: delivery)
        switch disposition {
        case .done(let publishing, let replies):
            for reply in replies { replier.send(reply, else: isQuery ? nil : fallback(for: reply, to: delivery)) }
            if isQuery, publishing.allSatisfy({ $0.message.replyTo != nil }) {
                // Forwarded queries are sent best effort, like replies. Waiting for their confirms would block the
                // other queries.
                for query in publishing { replier.enqueue(query.publication(by: name)) }
                return []
            }
            return publishing + (delivery.replayNotice.map { [$0] } ?? [])
        case .stored: return []
        case .requeue: return isQuery ? [] : [delivery.requeued]
        case .setAside: return isQuery ? [] : [delivery.setAside(for: retrySchedule.delays[0])]
        case .retry(let error), .retryForDays(let error):
            log(delivery, "failed", error)
            if isQuery { return [] }
            let outgoing = delivery.retried(error, on: retrySchedule, by: name, forDays: disposition.isForDays)
            if outgoing.exchange == Exchange.deadLetters {
                telemetry.deadLettered(delivery.queue, DeadLetterReason.exhausted)
            } else {
                telemetry.retried(delivery.queue, attempt: delivery.attempts + 1, of: retrySchedule.delays.count)
            }
            return [outgoing]
        case .deadLetter(let reason, let detail, let replies):
            replier.send(replies)
            if !isQuery { return [deadLetter(of: delivery, reason: reason, detail: detail)] }
            log(delivery, reason, detail)
            return []
        }
    }

    /// The dead letter that takes the place of an undeliverable refusal; nil for any other reply.
    private func fallback(for reply: Reply, to delivery: Delivery) -> WaitingReplies.Fallback? {
        guard let reason = reply.refusal, let detail = reply.deadLetterDetail else { return nil }
        return WaitingReplies.Fallback(size: delivery.body.count) {
            deadLetter(of: delivery, reason: reason, detail: detail).publication(by: name)
        }
    }

    private func deadLetter(of delivery: Delivery, reason: String, detail: String) -> OutgoingMessage {
        log(delivery, reason, detail)
        telemetry.deadLettered(delivery.queue, reason)
        return delivery.deadLetter(reason: reason, detail: detail, by: name)
    }

    /// Logs and counts a failed attempt of a message from a ``MessageStore``. The service retries such a message by
    /// itself.
    /// - Parameter isRefusal: whether the sender has caused the failure, which then does not affect health.
    func recordRetry(of delivery: Delivery, after error: String, isRefusal: Bool) {
        log(delivery, "failed", error)
        if !isRefusal, let delay = retrySchedule.delay(after: delivery.attempts) {
            health.workload(of: delivery.queue)?.recordFailure(
                error, failures: delivery.attempts + 1, retryingIn: .milliseconds(delay.milliseconds))
        }
        telemetry.retried(delivery.queue, attempt: delivery.attempts + 1, of: retrySchedule.delays.count)
    }

    private func log(_ delivery: Delivery, _ reason: String, _ error: String) {
        logger.warning(
            "message failed",
            metadata: [
                "queue": "\(delivery.queue)", "message_id": "\(delivery.message.messageID ?? "-")",
                "attempts": "\(delivery.attempts + 1)", "reason": "\(reason)", "error": "\(error.prefix(500))",
            ])
    }
}
