/// Describes one kind of message: its routing key, queues, permitted senders and documentation. ``RouteTable`` lists
/// all routes.
package struct Route: Sendable {
    package enum Kind: String, Sendable {
        /// Changes state. A command that fails is retried, and finally becomes a dead letter.
        case command
        /// Changes nothing, and gets a reply at `reply_to`. If a query fails, the sender repeats it.
        case query
        /// Reports what has happened. Caramelo's services receive events in bundles.
        case event
    }

    /// A kind of broker user that is not one of Caramelo's services.
    package enum Sender: String, Sendable, CaseIterable {
        /// A user that `bookings publisher add` or `helm/publishers` has created.
        case publisher
        case upstream
        /// A user that `bookings clerk add` has created, for the tasks in docs/using/clerks.md.
        case clerk
        /// A clerk with `--read-only`. None of the replies that it can get may contain personal data.
        case accountant
        case `operator`
    }

    /// The routing key's variant `KEY.PUBLISHER`. A route declares this variant if the name restricts the message to
    /// that publisher's data, or if publishers may send only the variant. Every other key that a publisher may send
    /// gets the variant as an alias.
    package struct Named: Sendable {
        package let queue: String
        package let senders: [Sender]
        /// How the name restricts the message, in Markdown; nil for an alias.
        package let details: String?

        /// Whether the name only identifies the sender, as `user_id` does.
        package var isAlias: Bool { details == nil }
    }

    /// What the AsyncAPI document and the manual say about a message. The message's JSON Schema describes the fields.
    package struct Documentation: Sendable {
        package let title: String
        /// One sentence, for lists of messages.
        package let summary: String
        /// The rules that a sender or listener must know, in Markdown.
        package var details: String?
        /// The service that publishes an event.
        package var publisher: String?
        /// The exchange on which other programs publish or receive the message.
        package var exchange = Exchange.bookings
        /// Marks a route that has senders as internal: see ``Route/isInternal``.
        var isInternal = false
    }

    package let key: String
    package let kind: Kind
    /// The type that the route's handler receives.
    package let type: any Sendable.Type
    package let queues: [String]
    /// The queue to which an upgraded broker may still bind ``key``. It accepts the message, which may also wait there
    /// or be replayed to it.
    package let formerQueue: String?
    /// The users that may publish with ``key``; empty for events and for the messages between services.
    package let senders: [Sender]
    package let named: Named?
    package let documentation: Documentation
    /// Validates a body, and returns its problems; empty if the body is valid.
    package let problems: @Sendable ([UInt8]) -> [Problem]

    /// Whether only Caramelo's own programs use the message, so that it may change in any release.
    package var isInternal: Bool { documentation.isInternal || (senders.isEmpty && kind != .event) }
}

extension [Route.Sender] {
    static let everybody = Route.Sender.allCases
    static let sellers: Self = [.publisher, .upstream, .clerk, .operator]
    static let sellersExceptClerks: Self = [.publisher, .upstream, .operator]
    /// The sellers that may reach the bookings of all publishers.
    static let airline: Self = [.upstream, .clerk, .operator]
    static let clerkAndOperator: Self = [.clerk, .operator]
    static let upstreamAndOperator: Self = [.upstream, .operator]
    static let publisherAndOperator: Self = [.publisher, .operator]
}

/// A route together with the parser of its message, so that the compiler checks the type of the route's handler.
///
/// It is a class because, for a struct, the compiler would generate code that copies every field of every route in the
/// table.
package final class TypedRoute<Message: Sendable>: Sendable {
    package let route: Route
    package let read: @Sendable ([UInt8]) throws(CommandError) -> Message

    /// - Parameters:
    ///   - read: parses a body, and throws ``CommandError`` or ``Unreadable``.
    ///   - problems: extracts the problems from a message, if `read` returns invalid messages instead of throwing.
    init(
        _ kind: Route.Kind, _ key: String, _ read: @escaping @Sendable ([UInt8]) throws -> Message,
        to queues: String..., formerly formerQueue: String? = nil,
        from senders: [Route.Sender] = [], named: Route.Named? = nil,
        problems: @escaping @Sendable (Message) -> [Problem] = { _ in [] },
        documentation: Route.Documentation
    ) {
        let read: @Sendable ([UInt8]) throws(CommandError) -> Message = { body throws(CommandError) in
            do { return try read(body) } catch { throw CommandError(error) }
        }
        self.read = read
        let alias = senders.contains(.publisher) ? Route.Named(queue: queues[0], senders: senders, details: nil) : nil
        route = Route(
            key: key, kind: kind, type: Message.self, queues: queues, formerQueue: formerQueue, senders: senders,
            named: named ?? alias, documentation: documentation
        ) { body in
            do throws(CommandError) { return problems(try read(body)) } catch { return error.reply.problems ?? [] }
        }
    }
}

/// A ``TypedRoute`` whose message type is erased.
protocol AnyTypedRoute {
    var route: Route { get }
}

extension TypedRoute: AnyTypedRoute {}

extension CommandError {
    fileprivate init(_ error: any Error) {
        switch error {
        case let error as CommandError: self = error
        case let error as Unreadable: self = .unreadable(error)
        default: self = .unreadable(Unreadable(.unexpectedFields, "\(error)"))
        }
    }
}
