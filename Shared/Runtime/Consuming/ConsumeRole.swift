import CarameloAMQP

/// Consumes the service's queues on one connection. It reports the broker's frames to each queue's
/// ``ConsumerStateMachine`` and performs the resulting actions.
struct ConsumeRole: ConnectionRole {
    private static let topologyChannel: UInt16 = 1
    /// Milliseconds for which acknowledgements are collected. The broker flushes each acknowledgement to disk, and on a
    /// busy disk that delays the next service's messages.
    private static let ackDelayMilliseconds: Int32 = 50

    let topology: TopologyDeclaration
    /// The consumers, in the order of the subscriptions.
    let consumers: [Consumer]
    /// When queues were found deleted, by the index of their consumer.
    private(set) var deletions: [Int: ContinuousClock.Instant] = [:]
    /// The queues whose consumers start when the operator has declared them.
    private var awaitedQueues: Set<String> = []
    /// Whether the broker allows `basic.get`. It does not for a queue declared with a single active consumer.
    private var canFetch = true
    /// When the first message of the current burst arrived.
    private var burstStart: ContinuousClock.Instant?
    private var lastAcknowledged = ContinuousClock.now

    init(topology: TopologyDeclaration, subscriptions: [Subscription], buffers: [DeliveryBuffer], workloads: [Workload])
    {
        self.topology = topology
        consumers = subscriptions.enumerated().map { index, subscription in
            Consumer(
                subscription: subscription, buffer: buffers[index], workload: workloads[index],
                channel: UInt16(index + 1) * 2)
        }
    }

    private func owner(of channel: UInt16) -> Consumer { consumers[Int(channel / 2) - 1] }

    // MARK: Events of the connection

    mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(Self.topologyChannel)
        try topology.prepare(&connection, channel: Self.topologyChannel)
        // Start the first subscription last. Its queue may be long, and librabbitmq buffers everything that arrives
        // while the others are set up.
        for consumer in consumers.reversed() { try start(consumer, on: &connection) }
    }

    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .delivery(let delivery):
            let consumer = owner(of: delivery.channel)
            guard consumer.machine.accepts(channel: delivery.channel) else { break }
            let now = burstStart ?? .now
            burstStart = now
            try perform(consumer.receive(delivery, at: now), for: consumer, on: &connection)
        case .empty(let channel):
            let consumer = owner(of: channel)
            try perform(consumer.machine.fetchedNothing(channel: channel), for: consumer, on: &connection)
        case .consumerCancelled(let tag):
            guard let index = consumers.firstIndex(where: { $0.tag == tag }) else { break }
            let consumer = consumers[index]
            try perform(consumer.machine.stop(), for: consumer, on: &connection)
            deletions[index] = .now
        case .confirmed, .refused, .returned, .blocked, .unblocked: break
        }
    }

    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError) {
        burstStart = nil
        let now = ContinuousClock.now
        for consumer in consumers { consumer.dispatch(at: now) }
        if now - lastAcknowledged >= .milliseconds(Self.ackDelayMilliseconds) { try advance(on: &connection) }
        try readAhead(on: &connection)
        if let last = deletions.values.max(), .now - last > TopologyDeclaration.redeclareDelay {
            try topology.declare(on: &connection, channel: Self.topologyChannel)
            for index in deletions.keys { try start(consumers[index], on: &connection) }
            deletions = [:]
        }
        for consumer in consumers where awaitedQueues.remove(consumer.subscription.queue) != nil {
            try start(consumer, on: &connection)
        }
    }

    var maxIdleMilliseconds: Int32 {
        let isIdle = consumers.allSatisfy { $0.machine.isIdle }
        return isIdle && deletions.isEmpty ? 2_000 : Self.ackDelayMilliseconds
    }

    mutating func lose(_ error: AMQPError?) {
        if error?.code == .server(405) { canFetch = false }
        deletions = [:]
        for consumer in consumers { consumer.channelClosed() }
    }

    // MARK: Requests of workers and background jobs

    /// Starts a stopped consumer, unless its queue is missing, or the replica has withdrawn or needs a lease.
    mutating func start(_ consumer: Consumer, on connection: inout AMQPConnection) throws(AMQPError) {
        guard topology.missing.queue(consumer.subscription.queue) == nil else {
            awaitedQueues.insert(consumer.subscription.queue)
            return
        }
        let actions = consumer.machine.start(isWithdrawn: consumer.workload.isWithdrawn, canFetch: canFetch, at: .now)
        try perform(actions, for: consumer, on: &connection)
    }

    /// Adapts each prefetch to the backlog, and then acknowledges the handled messages.
    mutating func advance(on connection: inout AMQPConnection) throws(AMQPError) {
        for consumer in consumers {
            let actions = consumer.machine.adaptPrefetch(
                hasHandled: consumer.buffer.hasFinished, isShuttingDown: consumer.buffer.isClosed, at: .now)
            try perform(actions, for: consumer, on: &connection)
        }
        try readAhead(on: &connection)
        try acknowledge(on: &connection)
    }

    private mutating func readAhead(on connection: inout AMQPConnection) throws(AMQPError) {
        for consumer in consumers where consumer.canReadAhead {
            try perform(consumer.machine.readAhead(), for: consumer, on: &connection)
        }
    }

    /// Acknowledges the handled messages of all queues.
    mutating func acknowledge(on connection: inout AMQPConnection) throws(AMQPError) {
        lastAcknowledged = .now
        for consumer in consumers {
            let finished = consumer.buffer.takeFinished()
            let actions = consumer.machine.handled(finished)
            if actions.isEmpty { continue }
            try perform(actions, for: consumer, on: &connection)
            CrashPoints.pass(.acked, consumer.subscription.queue, finished, generation: consumer.machine.generation)
        }
    }

    /// The counts of a consumer's queue; `nil` if they are unknown, or while a deleted queue awaits its declaration.
    func counts(for consumer: Consumer, on connection: inout AMQPConnection) throws(AMQPError) -> QueueCounts? {
        guard deletions.isEmpty else { return nil }
        return try topology.look(at: consumer.subscription.queue, on: &connection, channel: Self.topologyChannel)
    }

    /// Performs the actions of a consumer's state machine. An error closes the connection, which stops all consumers.
    mutating func perform(
        _ actions: [ConsumerStateMachine.Action], for consumer: Consumer, on connection: inout AMQPConnection
    ) throws(AMQPError) {
        for action in actions {
            let queue = consumer.subscription.queue
            let channel = consumer.machine.channel
            switch action {
            case .openChannel:
                try connection.openChannel(channel)
            case .fetch:
                // During the slow start each message is acknowledged at once.
                consumer.buffer.open(prefetch: 1)
                try connection.get(queue, channel: channel)
            case .subscribe(let prefetch, let priority):
                try consumer.subscribe(prefetch: prefetch, priority: priority, on: &connection)
            case .resubscribe(let prefetch, let priority):
                let previous = consumer.tag
                try consumer.subscribe(prefetch: prefetch, priority: priority, on: &connection)
                try connection.cancel(previous, channel: channel)
            case .acknowledge(let tag, let multiple):
                try connection.acknowledge(tag, multiple: multiple, channel: channel)
            case .closeChannel:
                try acknowledge(on: &connection)
                try connection.closeChannel(channel)
                consumer.channelClosed()
            case .restart:
                try start(consumer, on: &connection)
            case .reconnect:
                try acknowledge(on: &connection)
                throw AMQPError(.connectionLost, "fewer messages of '\(queue)' are taken ahead, since they are large")
            }
        }
    }
}
