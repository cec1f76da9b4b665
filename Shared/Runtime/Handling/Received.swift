import CarameloAMQP
import CarameloContract

/// A command or query that is ready for its handler: it is unpacked and valid, and its sender and `reply_to` have been
/// checked.
package struct Received<Message: Sendable>: Sendable {
    package let message: Message
    package let delivery: Delivery
    /// ``Delivery/publisher``, or `unknown` if that name is only an `app_id` and equals a known login.
    package let sender: String
    /// The publisher name in the routing key. If there is such a name, the message applies only to that publisher's
    /// data.
    package let publisher: String?

    /// The disposition that only sends a reply.
    package func reply(_ body: some Encodable) -> Disposition { .done(replies: Reply.to(delivery, body)) }

    /// The disposition that only sends an already encoded reply.
    package func reply(json: [UInt8]) -> Disposition { .done(replies: Reply.to(delivery, json: json)) }

    /// The disposition that replies with `body`, or with the error `not_found` if `body` is `nil`.
    package func reply(ifFound body: (some Encodable)?) -> Disposition {
        body.map { reply($0) } ?? reply(CommandReply.failed(.notFound, "nothing matches the query"))
    }
}

/// The broker logins that have sent a command.
package protocol KnownLogins: Sendable {
    /// Records the logins of a batch of commands, and looks up their unverified names, before they are handled.
    func note(_ batch: [Delivery]) async throws
    func contains(_ name: String) -> Bool
}

extension Received {
    /// - Parameter logins: `nil` in a service that does not track logins.
    init(_ message: Message, _ delivery: Delivery, publisher: String?, logins: (any KnownLogins)?) {
        self.message = message
        self.delivery = delivery
        self.publisher = publisher
        let name = delivery.publisher
        sender = delivery.verifiedPublisher == nil && logins?.contains(name) == true ? "unknown" : name
    }
}
