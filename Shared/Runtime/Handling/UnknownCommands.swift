import CarameloAMQP
import CarameloContract
import Logging

// During an upgrade, a queue can hold commands that only the newer replicas know. An older replica defers such a
// command for a limited time, so that a newer replica can handle it. A new kind of command therefore needs no new
// queue.

extension RetrySchedule {
    /// How long an unknown command waits for a newer replica: 10 minutes, or 1 minute with `FAST_RETRY`.
    package var unknownCommandMilliseconds: Int { delays[delays.count - 1].milliseconds }

    /// The delay before an unknown command is delivered again.
    package var unknownCommandDelay: Delay { delays[1] }
}

extension Delivery {
    /// Whether the message may be a command of a later release.
    var isUnknownCommand: Bool {
        exchange == Exchange.main && RouteTable.find(routingKey) == nil && Topology.isGuarded(queue)
    }

    /// Sends an unknown command through a retry queue, or makes it a dead letter once it has waited too long.
    ///
    /// Only the first deferral counts as a failed attempt. Its headers record the start of the wait, and tell the newer
    /// replica that the command may have been handled before.
    func deferredAsUnknown(on schedule: RetrySchedule, logger: Logger, now: Timestamp = .now) -> Disposition {
        let marker = ReleasedText.unknownCommand
        let isWaiting = isFromDefaultExchange && message.headers[FailureHeader.lastError]?.text == marker
        let since = isWaiting ? message.headers[FailureHeader.failedAt]?.text.flatMap { Timestamp($0) } : nil
        let waited = abs(now.milliseconds - (since ?? now).milliseconds)
        guard !isReplay, waited < schedule.unknownCommandMilliseconds else { return .unknown(self) }
        if since == nil { logAsUnknown(to: logger) }
        let outgoing = since == nil ? copyRecordingFailure(marker) : copyForRepublishing
        return .done([
            OutgoingMessage(to: schedule.unknownCommandDelay.name, routingKey: queue, message: outgoing.trimmedToFrame)
        ])
    }

    /// Logs that the command has begun to wait.
    package func logAsUnknown(to logger: Logger) {
        logger.warning(
            "\(ReleasedText.unknownCommand)", metadata: ["queue": "\(queue)", "routing_key": "\(routingKey)"])
    }

    /// The body without the compression or envelope of the sender's library.
    package var unpackedBody: [UInt8] { Unpacking.command(in: body) ?? body }
}
