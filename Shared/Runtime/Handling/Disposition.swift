import CarameloAMQP
import CarameloContract

/// What becomes of a message, as its handler decides.
package enum Disposition: Sendable {
    /// It took effect: publish these, then acknowledge it.
    case done([OutgoingMessage] = [], replies: [Reply] = [])
    /// It is in the service's ``MessageStore``, and is handled from there: acknowledge it.
    case stored
    /// It failed for a temporary reason: retry it after the next delay.
    case retry(String)
    /// It failed for a reason that may last for days, such as a full mailbox: retry it for five days.
    case retryForDays(String)
    /// It was not handled, which is not a failure: requeue it at the end.
    case requeue
    /// It needs something that is in use, such as a locked row: deliver it again after the shortest retry delay. This
    /// does not count as an attempt.
    case setAside
    /// It can never succeed: make it a dead letter, with a reason as one `snake_case` word and a text for people.
    case deadLetter(reason: String, detail: String, replies: [Reply] = [])
}

/// Thrown by a handler while a server that it needs is unavailable. The consumer waits for the server, and no attempt
/// is used up.
package struct DependencyUnavailable: Error, CustomStringConvertible {
    /// The dependency, for logs and readiness, such as `PostgreSQL`.
    package let name: String
    package let reason: String

    package init(_ name: String, _ reason: any Error) {
        self.name = name
        self.reason = "\(reason)"
    }

    package var description: String { "\(name) is unavailable: \(reason)" }
}

extension Disposition {
    /// Whether the message is to be tried for days.
    var isForDays: Bool { if case .retryForDays = self { true } else { false } }

    /// The disposition for a handler's error: a dead letter if the message is unreadable, otherwise a retry.
    package init(failure: any Error) {
        if let unreadable = failure as? Unreadable {
            self = .deadLetter(reason: unreadable.reason.rawValue, detail: unreadable.detail)
        } else {
            self = .retry("\(failure)")
        }
    }
}

extension Disposition {
    /// The disposition for a message that the handler left without one.
    static let unhandled = retry("it was not handled")

    /// The disposition for a message whose routing key has no handler.
    package static func unknown(_ delivery: Delivery) -> Disposition {
        .deadLetter(reason: DeadLetterReason.unknownCommand, detail: "routing key '\(delivery.routingKey)'")
    }

    /// Replies to a command. A refused command without a `reply_to` becomes a dead letter.
    package static func answer(_ delivery: Delivery, _ reply: CommandReply) -> Disposition {
        guard let code = reply.rawCode, delivery.message.replyTo?.isEmpty != false else {
            return .done(replies: Reply.to(delivery, reply))
        }
        return .deadLetter(reason: code, detail: reply.detail ?? "")
    }
}
