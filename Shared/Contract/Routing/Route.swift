/// Where a kind of message goes, and who may send it. ``RouteTable`` lists them all.
package struct Route: Sendable {
    package enum Kind: String, Sendable {
        /// It changes something. If it fails it is retried, and ends as a dead letter.
        case command
        /// It changes nothing and is answered on `reply_to`. If it fails, the sender asks again.
        case query
        /// It reports what has happened. Our services get it in bundles.
        case event
    }

    /// A user of the broker that is not one of our services.
    package enum Sender: String, Sendable, CaseIterable {
        /// A user that `helm/publishers` has made.
        case publisher
        case upstream
        case `operator`
    }

    /// The form `KEY.PUBLISHER` of a key, which is about that publisher's bookings only.
    package struct Named: Sendable {
        package let queue: String
        package let senders: [Sender]
        /// How this form behaves differently from the plain key, in Markdown.
        package let details: String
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
    /// The type that handlers get.
    package let type: any Sendable.Type
    package let queues: [String]
    /// Who may send ``key``. Empty for messages between our services.
    package let senders: [Sender]
    package let named: Named?
    package let documentation: Documentation
    /// What is wrong with a body; empty if it is valid.
    package let problems: @Sendable ([UInt8]) -> [Problem]

    /// Whether only Caramelo's own programs use the message, so that it may change in any release.
    package var isInternal: Bool { documentation.isInternal || (senders.isEmpty && kind != .event) }
}

extension [Route.Sender] {
    static let everybody = Route.Sender.allCases
    static let upstreamAndOperator: Self = [.upstream, .operator]
    static let publisherAndOperator: Self = [.publisher, .operator]
}

/// A route with the reader of its message, so that the compiler checks the type of its handler.
///
/// It is a class because the compiler would otherwise generate code that copies every field of every route with the table.
package final class TypedRoute<Message: Sendable>: Sendable {
    package let route: Route
    package let read: @Sendable ([UInt8]) throws(CommandError) -> Message

    /// - Parameter read: throws ``CommandError`` or ``Unreadable``.
    /// - Parameter problems: those that `read` returns with the message instead of throwing them.
    init(
        _ kind: Route.Kind, _ key: String, _ read: @escaping @Sendable ([UInt8]) throws -> Message,
        to queues: String...,
        from senders: [Route.Sender] = [], named: Route.Named? = nil,
        problems: @escaping @Sendable (Message) -> [Problem] = { _ in [] },
        documentation: Route.Documentation
    ) {
        let read: @Sendable ([UInt8]) throws(CommandError) -> Message = { body throws(CommandError) in
            do { return try read(body) } catch { throw CommandError(error) }
        }
        self.read = read
        route = Route(
            key: key, kind: kind, type: Message.self, queues: queues, senders: senders, named: named,
            documentation: documentation
        ) { body in
            do throws(CommandError) {
                let message = try read(body)
                _ = try kind.ignoredFields(in: body, readAs: message, key: key)
                return problems(message)
            } catch {
                return error.reply.problems ?? []
            }
        }
    }
}

/// A ``TypedRoute`` of any message.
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
