import CarameloAMQP
import CarameloContract

/// A command or query as its handler gets it: unpacked, valid, and with a vetted sender and `reply_to`.
package struct Received<Message: Sendable>: Sendable {
    package let message: Message
    package let delivery: Delivery
    /// Who sent it: the login, otherwise the program's name. A program that uses a login's name is `unknown`.
    package let sender: String
    /// The publisher that its key names. The message is about that publisher's data only.
    package let publisher: String?
    /// The names in its body that are no field of it.
    package internal(set) var ignored: [String] = []
    /// Its body, unpacked.
    package internal(set) var contents: [UInt8] = []

    /// The disposition that only sends a reply.
    package func reply(_ body: some Encodable) -> Disposition { .done(replies: Reply.to(delivery, body)) }

    /// The same for a reply that is already encoded.
    package func reply(json: [UInt8]) -> Disposition { .done(replies: Reply.to(delivery, json: json)) }

    /// The same, with `not_found` for nil.
    package func reply(ifFound body: (some Encodable)?) -> Disposition {
        body.map { reply($0) } ?? reply(CommandReply.failed(.notFound, "nothing matches the query"))
    }
}

/// The broker logins that have sent a command.
package protocol KnownLogins: Sendable {
    /// Records the logins of a batch of commands, before they are handled.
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
        sender = delivery.login == nil && logins?.contains(name) == true ? "unknown" : name
    }
}
