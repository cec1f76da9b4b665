import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A command that takes effect in order with other commands, and therefore passes through the inbox.
protocol OrderedCommand: Sendable {
    associatedtype Message: Sendable
    static var route: TypedRoute<Message> { get }

    init(received: Received<Message>)
    var received: Received<Message> { get }

    var accessSet: AccessSet { get }
    /// The fields that the command sets. ``EditLog`` uses them to keep a late duplicate from setting them
    /// again.
    var edits: [Edit] { get }
    /// Whether the command waits for the request of an unknown booking, which may be in another queue.
    var waitsForRequest: Bool { get }
    /// The offers that must be up to date before the sender learns of the command's success.
    var awaitedOffers: AwaitedOffers? { get }

    /// Decides the command and stores its effects. All predecessors have taken effect, and `work` has locked the rows
    /// of the command's access set.
    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
}

extension OrderedCommand {
    static var key: String { route.route.key }

    var edits: [Edit] { [] }
    var waitsForRequest: Bool { true }
    var awaitedOffers: AwaitedOffers? { nil }
    var message: Message { received.message }
    /// The publisher's name in the routing key, if any.
    var publisher: String? { received.publisher }
    /// The message with its checked `reply_to`. Its id is the command's number in the inbox.
    var delivery: Delivery { received.delivery }
}

extension OrderedCommand where Message: Encodable {
    /// The edit of a command that sets all of its fields or none.
    func wholeEdit(of subject: String, fields: [String]) -> Edit {
        // The key is included, because the bodies of different commands can be equal.
        let identity = delivery.identity(with: Array(Self.key.utf8) + JSON.encode(message))
        return Edit(delivery: delivery, subject: subject, fields: fields, identity: identity, isWhole: true)
    }
}
