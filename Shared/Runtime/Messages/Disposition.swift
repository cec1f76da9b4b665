import CarameloAMQP
import CarameloContract

/// A handler's decision about what the runtime must do with a message.
package enum Disposition: Sendable {
    /// The message took effect. Publish these messages and replies, and then acknowledge the message.
    case done([OutgoingMessage] = [], replies: [Reply] = [])
    /// The message is in the service's ``MessageStore``, and will be handled from there. Acknowledge it.
    case stored
    /// The message failed for a temporary reason. Retry it after the next delay of the retry schedule.
    case retry(String)
    /// The message failed for a reason that may last for days, such as a full mailbox. Retry it for five days.
    case retryForDays(String)
    /// The message was not handled, but has not failed. Republish it at the end of its queue.
    case requeue
    /// The message needs a resource that is in use, such as a locked row. Deliver it again after the shortest retry
    /// delay, without counting an attempt.
    case setAside
    /// The message can never succeed. Make it a dead letter, with a `snake_case` reason code and a description for
    /// operators.
    case deadLetter(reason: String, detail: String, replies: [Reply] = [])
}

extension Disposition {
    /// Whether the long retry schedule applies.
    var isForDays: Bool { if case .retryForDays = self { true } else { false } }

    /// The disposition for a handler's error: a dead letter if the message is unreadable, otherwise a retry.
    package init(failure: any Error) {
        if let unreadable = failure as? Unreadable {
            self = .deadLetter(reason: unreadable.reason.rawValue, detail: unreadable.detail)
        } else {
            self = .retry("\(failure)")
        }
    }

    /// The disposition for a message for which the handler returned no disposition.
    static let unhandled = retry("it was not handled")

    /// The disposition for a message whose routing key has no handler.
    package static func unknown(_ delivery: Delivery) -> Disposition {
        .deadLetter(reason: DeadLetterReason.unknownCommand, detail: "routing key '\(delivery.routingKey)'")
    }

    /// Replies to a command. A refused command becomes a dead letter if its sender cannot be told, because it has no
    /// `reply_to` or the reply cannot be delivered there.
    package static func reply(_ delivery: Delivery, _ reply: CommandReply) -> Disposition {
        var replies = Reply.to(delivery, reply)
        guard let code = reply.code else { return .done(replies: replies) }
        // The operator who replays a command reads no reply, and must not be told that the replay has succeeded.
        if replies.isEmpty || delivery.isReplay {
            return .deadLetter(reason: code.rawValue, detail: reply.detail ?? "", replies: replies)
        }
        replies[0].deadLetterDetail = reply.detail ?? ""
        return .done(replies: replies)
    }
}
