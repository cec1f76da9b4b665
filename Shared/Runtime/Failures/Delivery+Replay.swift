import CarameloAMQP
import CarameloContract

extension Delivery {
    /// The notice to dead-letter that a replayed message took effect; `nil` if the message is no replay.
    var replayNotice: OutgoingMessage? {
        guard let replayID, let letter = message.headers[FailureHeader.letter] else { return nil }
        var notice = AMQPMessage(
            json: Array("{}".utf8), type: MessageType.replayed, id: "\(replayID).\(letter.text ?? "").replayed",
            time: Timestamp.now.unixSeconds)
        notice.headers = [FailureHeader.replay: .text(replayID), FailureHeader.letter: letter]
        return OutgoingMessage(to: "", routingKey: QueueName.deadLetters, message: notice)
    }
}

/// Other messages in the queue `dead-letters`.
package enum MessageType {
    /// A replayed dead letter took effect; its headers name the letter and the replay.
    package static let replayed = "dead-letter.replayed"
}
