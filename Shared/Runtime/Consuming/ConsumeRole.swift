import CarameloAMQP

/// Consumes the service's queues on one connection, puts the messages into their buffers, and acknowledges them once
/// handled.
struct ConsumeRole: ConnectionRole {
    static let topologyChannel: UInt16 = 1

    let topology: TopologyDeclaration
    var consumers: [Consumer]
    /// When the queues of these subscriptions were found deleted.
    var deletions: [Int: ContinuousClock.Instant] = [:]
    /// Whether the broker refuses `basic.get`, as it does for a queue declared with a single active consumer.
    private var refusesGet = false
    /// Numbers each opened channel, so that an acknowledgement never uses a delivery tag of an earlier one.
    var epoch = 0
    /// When the first message of the current burst arrived.
    private var arrival: ContinuousClock.Instant?
    /// When messages were acknowledged last.
    private var lastAcknowledged = ContinuousClock.now
    /// Milliseconds for which acknowledgements are collected. The broker flushes each acknowledgement to disk, and on a
    /// busy disk that delays the next service's messages.
    private static let ackDelayMilliseconds: Int32 = 50

    init(topology: TopologyDeclaration, subscriptions: [Subscription], buffers: [DeliveryBuffer], workloads: [Workload])
    {
        self.topology = topology
        consumers = subscriptions.enumerated().map { index, subscription in
            Consumer(
                subscription: subscription, buffer: buffers[index], workload: workloads[index],
                channel: UInt16(index + 1) * 2)
        }
    }

    mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(Self.topologyChannel)
        try topology.declareOnce(on: &connection, channel: Self.topologyChannel)
        // Start the first subscription last. Its queue may be long, and librabbitmq buffers everything that arrives
        // while the others are set up.
        for index in consumers.indices.reversed() {
            consumers[index].isPaused = true
            try resume(index, on: &connection)
        }
    }

    /// Gives a paused consumer a new channel.
    mutating func openChannel(_ index: Int, on connection: inout AMQPConnection) throws(AMQPError) {
        epoch += 1
        consumers[index].isPaused = false
        consumers[index].acks = AckTracker(epoch: epoch)
        consumers[index].resetWindow()
        consumers[index].channel ^= 1
        consumers[index].consumedSince = .now
        consumers[index].lastDeliveryAt = .now
        try connection.openChannel(consumers[index].channel)
    }

    mutating func consume(_ index: Int, on connection: inout AMQPConnection) throws(AMQPError) {
        try openChannel(index, on: &connection)
        consumers[index].start = SlowStart(isOver: refusesGet)
        // During the slow start each message is acknowledged at once.
        consumers[index].buffer.open(prefetch: 1)
        try continueSlowStart(index, on: &connection)
    }

    /// Takes the next step of a consumer's slow start, if one is due.
    private mutating func continueSlowStart(_ index: Int, on connection: inout AMQPConnection) throws(AMQPError) {
        guard let step = consumers[index].nextStep() else { return }
        let consumer = consumers[index]
        switch step {
        case .fetch: try connection.get(consumer.subscription.queue, channel: consumer.channel)
        case .consume: try subscribe(index, on: &connection)
        }
    }

    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .delivery(let delivery): try take(delivery, on: &connection)
        case .consumerCancelled(let tag):
            guard let index = consumers.firstIndex(where: { $0.tag == tag }) else { break }
            try requeueAndPause(index, on: &connection)
            deletions[index] = .now
        case .empty(let channel):
            let index = Int(channel / 2) - 1
            guard consumers[index].accepts(channel: channel) else { break }
            consumers[index].start?.note(isSuspect: false)
            try continueSlowStart(index, on: &connection)
        case .confirmed, .refused, .returned, .blocked, .unblocked: break
        }
    }

    private mutating func take(
        _ delivery: AMQPDelivery, on connection: inout AMQPConnection
    ) throws(AMQPError) {
        let index = Int(delivery.channel / 2) - 1
        guard consumers[index].accepts(channel: delivery.channel) else { return }
        let now = arrival ?? .now
        arrival = now
        consumers[index].delivered += 1
        consumers[index].lastDeliveryAt = now
        // Redeliveries come first, so the first batch of a term now has them all.
        if !delivery.isRedelivered { consumers[index].firstBatchSize = 0 }
        let events = delivery.events
        let first = consumers[index].acks.note(delivery.tag, events.count, size: delivery.message.body.count)
        let queue = consumers[index].subscription.queue
        let epoch = consumers[index].acks.epoch
        let term = consumers[index].term
        for (number, event) in events.enumerated() {
            consumers[index].arrived.append(
                Delivery(event, from: queue, epoch: epoch, place: first + number, term: term, arrival: now))
        }
        try limitSize(of: index, on: &connection)
        if consumers[index].start != nil {
            let returns = consumers[index].arrived.last?.returns ?? 0
            consumers[index].start?.note(isSuspect: returns >= Quarantine.maxReturns)
            try continueSlowStart(index, on: &connection)
        }
    }

    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError) {
        arrival = nil
        for index in consumers.indices where !consumers[index].arrived.isEmpty && !consumers[index].isGathering {
            consumers[index].buffer.put(consumers[index].arrived)
            consumers[index].arrived.removeAll(keepingCapacity: true)
        }
        if .now - lastAcknowledged >= .milliseconds(Self.ackDelayMilliseconds) { try advance(on: &connection) }
        if let last = deletions.values.max(), .now - last > TopologyDeclaration.redeclareDelay {
            try topology.declare(on: &connection, channel: Self.topologyChannel)
            for index in deletions.keys { try resume(index, on: &connection) }
            deletions = [:]
        }
    }

    var maxIdleMilliseconds: Int32 {
        let isIdle = consumers.allSatisfy { $0.acks.isEmpty && ($0.isPaused || !$0.window.isGrown) }
        return isIdle && deletions.isEmpty ? 2_000 : Self.ackDelayMilliseconds
    }

    mutating func lose(_ error: AMQPError?) {
        if error?.code == .server(405) { refusesGet = true }
        deletions = [:]
        for index in consumers.indices { discardDeliveries(index) }
    }

    /// Acknowledges all handled messages, except those of a closed channel.
    mutating func acknowledge(on connection: inout AMQPConnection) throws(AMQPError) {
        lastAcknowledged = .now
        for index in consumers.indices {
            let alive = consumers[index].buffer.takeFinished().filter { $0.epoch == consumers[index].acks.epoch }
            let last = consumers[index].acks.finish(alive.map(\.place))
            // Where each message is a batch, a slow one must not use up the window, or have the others repeated.
            let singles = consumers[index].subscription.batchLimit == 1 ? consumers[index].acks.takeOvertakers() : []
            guard last != nil || !singles.isEmpty else { continue }
            let channel = consumers[index].channel
            if let last { try connection.acknowledge(last, multiple: true, channel: channel) }
            for tag in singles { try connection.acknowledge(tag, multiple: false, channel: channel) }
            CrashPoints.pass(.acked, consumers[index].subscription.queue, alive)
            try continueSlowStart(index, on: &connection)
        }
    }
}
