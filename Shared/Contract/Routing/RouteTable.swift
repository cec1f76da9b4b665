/// Every message on the exchange `bookings`, and every event: its key, type, queues, senders and documentation.
///
/// Bindings, handlers, the client's keys and the validation of edited dead letters are derived from this table.
/// `./dev generate` also derives the AsyncAPI documents, the broker's permissions and the manual's message pages.
///
/// A new command can use an existing queue, because a replica that does not know a command leaves it for a newer
/// replica (docs/internals/releasing.md).
@dynamicMemberLookup
package final class RouteTable: Sendable {
    package static let routes = RouteTable()

    /// All routes. They are collected from the sections' properties, so a new route needs no entry in a second list.
    package static let all: [Route] =
        declaredRoutes + LetterOperation.allCases.map { route(of: $0).route }
        + HealthReporter.allCases.map { route(of: $0).route }

    private static var declaredRoutes: [Route] {
        Mirror(reflecting: routes).children.flatMap { section in
            Mirror(reflecting: section.value).children.compactMap { ($0.value as? any AnyTypedRoute)?.route }
        }
    }

    private let commands = CommandRoutes()
    private let queries = QueryRoutes()
    private let trips = TripRoutes()
    private let tariff = TariffRoutes()
    private let events = EventRoutes()
    private let internals = InternalRoutes()

    package subscript<Member>(dynamicMember path: KeyPath<CommandRoutes, Member>) -> Member { commands[keyPath: path] }
    package subscript<Member>(dynamicMember path: KeyPath<QueryRoutes, Member>) -> Member { queries[keyPath: path] }
    package subscript<Member>(dynamicMember path: KeyPath<TripRoutes, Member>) -> Member { trips[keyPath: path] }
    package subscript<Member>(dynamicMember path: KeyPath<TariffRoutes, Member>) -> Member { tariff[keyPath: path] }
    package subscript<Member>(dynamicMember path: KeyPath<EventRoutes, Member>) -> Member { events[keyPath: path] }
    package subscript<Member>(dynamicMember path: KeyPath<InternalRoutes, Member>) -> Member {
        internals[keyPath: path]
    }
}
