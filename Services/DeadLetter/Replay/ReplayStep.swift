import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Identifies one step of a replay, which publishes one batch of letters. Steps are numbered from 0.
struct ReplayStep: Sendable {
    let replay: String
    let number: Int

    /// The headers that identify the step, in messages and in records.
    var headers: AMQPTable { [FailureHeader.replay: .text(replay), "step": .int(Int64(number))] }

    /// Returns the message that triggers the step on any replica. Duplicates and late deliveries are harmless.
    /// - Parameter delay: the exchange of a retry delay. By default, the message is delivered immediately.
    func message(after delay: String = "") -> OutgoingMessage {
        var message = AMQPMessage(
            json: Array("{}".utf8), type: "dead-letter.step", id: "\(replay).\(number)",
            time: Timestamp.now.unixSeconds)
        message.headers = headers
        return OutgoingMessage(to: delay, routingKey: QueueName.deadLetterReplays, message: message)
    }
}

extension ReplayStep {
    /// Reads ``headers``. Returns `nil` if the headers do not identify a step.
    init?(_ headers: AMQPTable) {
        guard let replay = headers[FailureHeader.replay]?.text, let number = headers["step"]?.int else { return nil }
        self.init(replay: replay, number: number)
    }
}
