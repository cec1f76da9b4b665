import CarameloContract

/// Handles the commands or queries of one route. It validates and decodes each message, and then calls the service's
/// function.
package struct Handler: Sendable {
    /// A message of this route, and the publisher name in its routing key.
    typealias Arrival = (delivery: Delivery, publisher: String?)

    package let route: Route
    let isForBatches: Bool
    let isDefault: Bool
    /// Returns a disposition for each message, in order.
    let handle: @Sendable ([Arrival], (any KnownLogins)?) async throws -> [Disposition]

    /// Handles one message at a time.
    /// - Parameters:
    ///   - isDefault: whether this handler also gets the queue's messages whose routing key has no handler, such as
    ///     messages from a shovel.
    ///   - handle: may throw a ``CommandReply`` to refuse the message.
    package init<Message>(
        _ route: KeyPath<RouteTable, TypedRoute<Message>>, isDefault: Bool = false,
        _ handle: @escaping @Sendable (Received<Message>) async throws -> Disposition
    ) {
        self.init(RouteTable.routes[keyPath: route], isDefault: isDefault, handle)
    }

    package init<Message>(
        _ route: TypedRoute<Message>, isDefault: Bool = false,
        _ handle: @escaping @Sendable (Received<Message>) async throws -> Disposition
    ) {
        self.init(route, isForBatches: false, isDefault: isDefault) { batch in
            var dispositions: [Disposition] = []
            for received in batch {
                do {
                    dispositions.append(try await handle(received))
                } catch let refusal as CommandReply {
                    dispositions.append(route.route.refuse(received.delivery, refusal))
                } catch let error as CommandError {
                    dispositions.append(route.route.refuse(received.delivery, error))
                }
            }
            return dispositions
        }
    }

    /// Handles all of a batch's messages for this route in one call, before the batch's other messages.
    package init<Message>(
        batches route: KeyPath<RouteTable, TypedRoute<Message>>, isDefault: Bool = false,
        _ handle: @escaping @Sendable ([Received<Message>]) async throws -> [Disposition]
    ) {
        self.init(RouteTable.routes[keyPath: route], isForBatches: true, isDefault: isDefault, handle)
    }

    init<Message>(
        _ typed: TypedRoute<Message>, isForBatches: Bool, isDefault: Bool,
        _ handle: @escaping @Sendable ([Received<Message>]) async throws -> [Disposition]
    ) {
        route = typed.route
        self.isForBatches = isForBatches
        self.isDefault = isDefault
        self.handle = { arrivals, logins in
            var valid: [Received<Message>] = []
            let refusals = arrivals.map { arrival -> Disposition? in
                switch typed.receive(arrival.delivery, publisher: arrival.publisher, logins: logins) {
                case .valid(let received):
                    valid.append(received)
                    return nil
                case .refused(let disposition):
                    return disposition
                }
            }
            var dispositions = valid.isEmpty ? [] : try await handle(valid)[...]
            // Merge the handler's dispositions with the refusals, in the order of the batch.
            return refusals.map { $0 ?? dispositions.popFirst() ?? .unhandled }
        }
    }
}
