import CarameloContract

/// Dispatches each message of a queue to the handler for its routing key.
struct Router: Sendable {
    let handlers: [Handler]
    let store: (any MessageStore)?
    /// The keys of the routes whose messages go to `store` instead of a handler.
    let storedKeys: Set<String>
    let logins: (any KnownLogins)?

    /// Returns a disposition for each message, in order.
    func handle(_ batch: [Delivery]) async throws -> [Disposition] {
        if store != nil || handlers.contains(where: { $0.route.kind == .command }) { try await logins?.note(batch) }
        let areStored = batch.map(isStored)
        let matches = zip(batch, areStored).map { $1 ? nil : match($0) }
        var dispositions = [Disposition?](repeating: nil, count: batch.count)
        for (handlerIndex, handler) in handlers.enumerated() where handler.isForBatches {
            let indices = batch.indices.filter { matches[$0]?.handler == handlerIndex }
            let results = try await handler.handle(indices.map { (batch[$0], matches[$0]?.publisher) }, logins)
            for (index, disposition) in zip(indices, results) { dispositions[index] = disposition }
        }
        for (index, delivery) in batch.enumerated() where dispositions[index] == nil && !areStored[index] {
            guard let match = matches[index] else {
                dispositions[index] = .unknown(delivery)
                continue
            }
            dispositions[index] = try await handlers[match.handler].handle([(delivery, match.publisher)], logins).first
        }
        let indices = batch.indices.filter { areStored[$0] }
        if let store, !indices.isEmpty {
            for (index, disposition) in zip(indices, try await store.append(indices.map { batch[$0] })) {
                dispositions[index] = disposition
            }
        }
        return dispositions.map { $0 ?? .unhandled }
    }

    /// Whether a message goes to `store`. In a queue without handlers, unknown commands are stored too.
    private func isStored(_ delivery: Delivery) -> Bool {
        if storedKeys.isEmpty || handlers.contains(where: { $0.route.key == delivery.routingKey }) { return false }
        return RouteTable.find(delivery.routingKey).map { storedKeys.contains($0.route.key) }
            ?? (handlers.isEmpty && delivery.isUnknownCommand)
    }

    /// The index of a message's handler, and the publisher name in its routing key; `nil` if no handler applies.
    private func match(_ delivery: Delivery) -> (handler: Int, publisher: String?)? {
        if let handler = handlers.firstIndex(where: { $0.route.key == delivery.routingKey }) { return (handler, nil) }
        if let (route, publisher) = RouteTable.find(delivery.routingKey),
            let handler = handlers.firstIndex(where: { $0.route.key == route.key })
        {
            return (handler, publisher)
        }
        return handlers.firstIndex(where: \.isDefault).map { ($0, nil) }
    }
}

extension Subscription {
    /// The batch size and prefetch of a queue with a lease. They are equal, so that the first batch of a term contains
    /// all messages that the previous consumer held.
    package static let leaseWindow = 256

    /// Dispatches the commands or queries of a queue to handlers. The main initializer in Subscription.swift describes
    /// the other parameters.
    /// - Parameters:
    ///   - handlers: the service's handlers. Only the handlers whose route leads to this queue are used.
    ///   - store: gets the messages of its routes, after the batch's other messages have been handled.
    ///   - logins: used to check senders and reply addresses.
    package init(
        _ queue: String, handlers: [Handler], store: (any MessageStore)? = nil, logins: (any KnownLogins)? = nil,
        batchLimit: Int = 256, workers: Int = 2, prefetch: Int? = nil, thread: HandlerThread = .own,
        begin: (@Sendable () async -> Void)? = nil
    ) {
        let stored = RouteTable.all.filter { $0.leads(to: queue) && store?.keys.contains($0.key) == true }
        let router = Router(
            handlers: handlers.filter { $0.route.leads(to: queue) }, store: store, storedKeys: Set(stored.map(\.key)),
            logins: logins)
        // Workers that share a thread gain nothing from overlapping, so their batches run in the order of arrival.
        let serialQueue: SerialQueue? = if case .ownPublisher = thread { SerialQueue() } else { nil }
        self.init(
            queue, batchLimit: batchLimit, workers: workers, prefetch: prefetch, thread: thread, begin: begin
        ) { batch in
            guard let serialQueue else { return try await router.handle(batch) }
            return try await serialQueue.run { try await router.handle(batch) }
        }
        self.store = store
    }

    /// Moves the messages of a queue into a store, in order. Only the replica that holds the lease consumes the queue.
    package init(inOrder queue: String, store: some MessageStore & ConsumerLease, logins: any KnownLogins) {
        self.init(
            queue, handlers: [], store: store, logins: logins, batchLimit: Self.leaseWindow, workers: 1,
            prefetch: Self.leaseWindow)
        lease = store
    }
}

extension Route {
    func leads(to queue: String) -> Bool { queues.contains(queue) || named?.queue == queue || formerQueue == queue }
}
