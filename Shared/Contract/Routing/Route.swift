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
    }

    package let key: String
    package let kind: Kind
    /// The type that handlers get.
    package let type: any Sendable.Type
    package let queues: [String]
    /// Who may send ``key``. Empty for messages between our services.
    package let senders: [Sender]
    package let named: Named?
    /// What is wrong with a body; empty if it is valid.
    package let problems: @Sendable ([UInt8]) -> [Problem]
}

/// A route with the reader of its message, so that the compiler checks the type of its handler.
package struct TypedRoute<Message: Sendable>: Sendable {
    package let route: Route
    package let read: @Sendable ([UInt8]) throws(CommandError) -> Message

    /// - Parameter read: throws ``CommandError`` or ``Unreadable``.
    /// - Parameter problems: those that `read` returns with the message instead of throwing them.
    init(
        _ kind: Route.Kind, _ key: String, _ read: @escaping @Sendable ([UInt8]) throws -> Message,
        to queues: String...,
        from senders: [Route.Sender] = [], named: Route.Named? = nil,
        problems: @escaping @Sendable (Message) -> [Problem] = { _ in [] }
    ) {
        let read: @Sendable ([UInt8]) throws(CommandError) -> Message = { body throws(CommandError) in
            do { return try read(body) } catch { throw CommandError(error) }
        }
        self.read = read
        route = Route(
            key: key, kind: kind, type: Message.self, queues: queues, senders: senders, named: named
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
