import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The notice to dead-letter that a replayed message took effect; `nil` if the message is no replay.
    var replayed: OutgoingMessage? {
        guard let replay, let letter = message.headers[FailureHeader.letter] else { return nil }
        var report = AMQPMessage(
            json: Array("{}".utf8), type: MessageType.replayed, id: "\(replay).\(letter.text ?? "").replayed",
            time: Timestamp.now.unixSeconds)
        report.headers = [FailureHeader.replay: .text(replay), FailureHeader.letter: letter]
        return OutgoingMessage(to: "", routingKey: QueueName.deadLetters, message: report)
    }
}

/// Other messages in the queue `dead-letters`.
package enum MessageType {
    /// A replayed dead letter took effect; its headers name the letter and the replay.
    package static let replayed = "dead-letter.replayed"
}
