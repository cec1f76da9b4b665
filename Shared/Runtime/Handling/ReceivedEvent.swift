import CarameloContract

/// A decoded event with its delivery. Events come from our own services, so they need neither the unpacking nor the
/// sender checks of a ``Received`` command.
package struct ReceivedEvent<Message: Sendable>: Sendable {
    package let message: Message
    package let delivery: Delivery

    package init(_ message: Message, _ delivery: Delivery) {
        self.message = message
        self.delivery = delivery
    }
}

extension Event {
    /// Decodes the JSON body of an event, and checks that its numbers are in range.
    package init(bodyOf delivery: Delivery) throws(Unreadable) {
        self = try JSON.decode(Self.self, from: delivery.body)
    }
}

extension Subscription {
    /// Handles events one at a time. The main initializer in Subscription.swift describes the other parameters.
    /// - Parameter read: decodes an event. If it throws ``Unreadable``, the event becomes a dead letter.
    package init<Message>(
        each queue: String, reading read: @escaping @Sendable (Delivery) throws -> Message,
        batchLimit: Int = 256, workers: Int = 2, thread: HandlerThread = .own,
        handle: @escaping @Sendable (ReceivedEvent<Message>) async throws -> Disposition
    ) {
        self.init(each: queue, batchLimit: batchLimit, workers: workers, thread: thread) { delivery in
            try await handle(ReceivedEvent(read(delivery), delivery))
        }
    }

    /// Handles the readable events of a batch in one call. The main initializer in Subscription.swift describes the
    /// other parameters.
    /// - Parameters:
    ///   - read: decodes an event. If it throws ``Unreadable``, the event becomes a dead letter.
    ///   - handle: gets at least one event, and returns a disposition for each event, in order.
    package init<Message>(
        batches queue: String, reading read: @escaping @Sendable (Delivery) throws -> Message,
        batchLimit: Int = 256, workers: Int = 2, rest: Duration = .zero, thread: HandlerThread = .own,
        begin: (@Sendable () async -> Void)? = nil,
        handle: @escaping @Sendable ([ReceivedEvent<Message>]) async throws -> [Disposition]
    ) {
        self.init(queue, batchLimit: batchLimit, workers: workers, rest: rest, thread: thread, begin: begin) { batch in
            var events: [ReceivedEvent<Message>] = []
            events.reserveCapacity(batch.count)
            let failures = batch.map { delivery -> Disposition? in
                do {
                    events.append(ReceivedEvent(try read(delivery), delivery))
                    return nil
                } catch {
                    return Disposition(failure: error)
                }
            }
            let dispositions = events.isEmpty ? [] : try await handle(events)
            if events.count == batch.count { return dispositions }
            var remaining = dispositions[...]
            // Merge the handler's dispositions with the decoding failures, in the order of the batch.
            return failures.map { $0 ?? remaining.popFirst() ?? .unhandled }
        }
    }
}
