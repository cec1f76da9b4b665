import CarameloAMQP

/// Connects the state machine of one subscription to its workers' buffer. Only the consuming connection's thread uses
/// this type.
final class Consumer {
    let subscription: Subscription
    let buffer: DeliveryBuffer
    let workload: Workload
    var machine: ConsumerStateMachine
    /// The consumer tag that the broker assigned last.
    private(set) var tag = ""
    /// The deliveries that have been read but are not in the buffer yet.
    private(set) var arrived: [Delivery] = []

    /// Reading ahead pauses when no batch has ended for so long.
    private static let maxStall = Duration.milliseconds(500)

    init(subscription: Subscription, buffer: DeliveryBuffer, workload: Workload, channel: UInt16) {
        self.subscription = subscription
        self.buffer = buffer
        self.workload = workload
        machine = ConsumerStateMachine(ConsumerOptions(subscription), channel: channel, at: .now)
    }

    /// Starts a consumer at the broker.
    func subscribe(prefetch: UInt16, priority: Int64?, on connection: inout AMQPConnection) throws(AMQPError) {
        var arguments: AMQPTable = [:]
        if let priority { arguments["x-priority"] = .int(priority) }
        tag = try connection.consume(
            subscription.queue, prefetch: prefetch, channel: machine.channel, arguments: arguments)
        machine.subscribed(at: .now)
        buffer.open(prefetch: Int(prefetch), term: machine.term)
    }

    /// Unpacks a message on the current channel and reports it to the state machine.
    func receive(_ delivery: AMQPDelivery, at now: ContinuousClock.Instant) -> [ConsumerStateMachine.Action] {
        let events = delivery.events
        let firstPlace = machine.acks.high + 1
        let generation = machine.generation
        let term = machine.term
        for (offset, event) in events.enumerated() {
            let place = firstPlace + offset
            arrived.append(
                Delivery(event, from: subscription.queue, epoch: generation, place: place, term: term, arrival: now))
        }
        let returns = arrived.last?.returns ?? 0
        return machine.delivered(
            tag: delivery.tag, events: events.count, bytes: delivery.message.body.count,
            isRedelivered: delivery.isRedelivered, isSuspect: returns >= Quarantine.maxReturns, at: now)
    }

    /// Passes the arrived deliveries to the workers all at once, so that they form one batch.
    func dispatch(at now: ContinuousClock.Instant) {
        guard !arrived.isEmpty, !machine.isCollectingFirstBatch(at: now) else { return }
        buffer.put(arrived)
        arrived.removeAll(keepingCapacity: true)
    }

    /// Whether to take more queries than the prefetch allows. A replica whose workers are stuck leaves them to others.
    var canReadAhead: Bool {
        subscription.takesTurns && !machine.acks.isEmpty && buffer.hasRoom && workload.stall() < Self.maxStall
    }

    /// Discards the deliveries of a closed channel. The broker will redeliver them.
    func channelClosed() {
        machine.channelClosed()
        arrived = []
        buffer.clear()
    }

    /// How far a consumer has got, in the places of its ``AckTracker``.
    struct Progress {
        /// Since when it has been subscribed, with none of its messages in a retry queue. That may be in the future.
        let since: ContinuousClock.Instant
        let received: Int
        let handled: Int
    }

    /// `nil` unless the broker counts this consumer.
    var progress: Progress? {
        guard machine.isSubscribed else { return nil }
        let since = max(machine.subscribedAt, buffer.retriesReturn ?? machine.subscribedAt)
        return Progress(since: since, received: machine.acks.high, handled: machine.acks.low)
    }
}
