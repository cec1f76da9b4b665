import CarameloAMQP
import CarameloContract
import Glibc

/// The role of a connection that consumes one queue. It reports the broker's frames to a ``ConsumerStateMachine``, and
/// performs the resulting actions.
///
/// Each queue has its own connection, because the broker closes the whole connection when a consumer starts or stops on
/// a queue without a leader.
struct ConsumeRole: ConnectionRole {
    /// Milliseconds for which acknowledgements are collected. The broker flushes each acknowledgement to disk, and on a
    /// busy disk that delays the next service's messages. The cost is more redeliveries after a crash.
    private static let ackDelayMilliseconds: Int32 = 50
    /// Reading ahead pauses when no batch has ended for this long, so that other replicas receive the queries.
    private static let maxStall = Duration.milliseconds(500)

    let subscription: Subscription
    let buffer: DeliveryBuffer
    let workload: Workload
    let topology: TopologyDeclaration
    private let health: Health
    /// Performs the action `republishWaiting` in the background.
    var republishWaiting: @Sendable () -> Void = {}
    var machine: ConsumerStateMachine
    /// The latest term that has ended with an orderly close of its channel.
    private(set) var releasedTerm: LeaseTerm?
    /// The deliveries that have been read but are not in the buffer yet.
    private var arrived: [Delivery] = []
    /// Identifies the consumer until it withdraws or loses its connection.
    private var id = MessageID.random()
    private var tag: String?
    private var reserve = Reserve()
    private var lastError: AMQPError?
    private var lastAcknowledged = ContinuousClock.now

    init(_ subscription: Subscription, _ buffer: DeliveryBuffer, _ workload: Workload, _ service: ServiceContext) {
        self.subscription = subscription
        self.buffer = buffer
        self.workload = workload
        topology = service.topology
        health = service.health
        machine = ConsumerStateMachine(ConsumerOptions(subscription), at: .now)
    }

    var queue: String { subscription.queue }
    var maxIdleMilliseconds: Int32 { machine.isIdle ? heartbeatCheckMilliseconds : Self.ackDelayMilliseconds }
    /// A consumer with a lease uses a short heartbeat interval. The broker drops a frozen consumer within three
    /// heartbeats, and that must happen well before another replica takes over the lease.
    var heartbeatSeconds: Int32 { subscription.lease == nil ? AMQPConnection.Limits.heartbeatSeconds : 5 }

    mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try topology.prepare(&connection, declares: lastError?.isAboutTopology == true)
        try start(on: &connection)
    }

    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .delivery(let delivery) where machine.accepts(channel: delivery.channel):
            try perform(unpack(delivery), on: &connection)
        case .empty(let channel):
            try perform(machine.fetchedNothing(channel: channel), on: &connection)
        case .consumerCancelled(let cancelled) where cancelled == tag:
            // The queue was deleted.
            try perform(machine.stop(), on: &connection)
            usleep(UInt32(TopologyDeclaration.redeclareDelay / .microseconds(1)))
            try topology.declare(on: &connection, channel: TopologyDeclaration.channel)
        default: break
        }
    }

    private mutating func unpack(_ delivery: AMQPDelivery) -> [ConsumerStateMachine.Action] {
        let now = arrived.first?.arrival ?? .now
        let events = delivery.events
        let term = machine.term?.number
        for (position, event) in zip((machine.acks.lastPosition + 1)..., events) {
            arrived.append(
                Delivery(event, from: queue, epoch: machine.generation, position: position, term: term, arrival: now))
        }
        return machine.delivered(
            tag: delivery.tag, events: events.count, bytes: delivery.message.body.count,
            isRedelivered: delivery.isRedelivered, isSuspect: arrived.last?.requeueCount ?? 0 >= Quarantine.maxRequeues,
            at: now)
    }

    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError) {
        let now = ContinuousClock.now
        if !arrived.isEmpty, !machine.isCollectingFirstBatch(at: now) {
            // The workers get the deliveries all at once, so that they form one batch.
            buffer.put(arrived)
            arrived.removeAll(keepingCapacity: true)
        }
        if now - lastAcknowledged >= .milliseconds(Self.ackDelayMilliseconds) { try advance(on: &connection) }
        try readAhead(on: &connection)
        try start(on: &connection)
    }

    mutating func connectionClosed(_ error: AMQPError?) {
        lastError = error
        id = MessageID.random()
        channelClosed()
    }

    /// Starts a stopped consumer, unless its queue is missing, the replica has withdrawn, the queue requires a lease,
    /// or the replica stays in ``Reserve``.
    /// - Parameter slowly: whether to begin with the slow start that ``ConsumerStateMachine`` describes.
    mutating func start(on connection: inout AMQPConnection, slowly: Bool = true) throws(AMQPError) {
        guard machine.state == .stopped, topology.missing.queue(queue) == nil else { return }
        // The broker refuses `basic.get` (405) if the queue has a single active consumer.
        let slowly = slowly && !subscription.isQuery && lastError?.code != .server(405)
        machine.grade = health.grade
        if machine.belongsInReserve, !workload.isWithdrawn, try staysInReserve(on: &connection) { return }
        try perform(machine.start(isWithdrawn: workload.isWithdrawn, slowly: slowly, at: .now), on: &connection)
    }

    private mutating func staysInReserve(on connection: inout AMQPConnection) throws(AMQPError) -> Bool {
        // A consumer whose server has failed keeps its messages until the queue has another consumer.
        guard health.mayHaveFasterReplica else { return false }
        guard reserve.isCheckDue(at: .now) else { return true }
        let counts = try counts(on: &connection)
        if reserve.isNeeded(by: counts, at: .now) { return false }
        id = MessageID.random()
        return true
    }

    /// Stops further deliveries. The delivered messages can still be acknowledged.
    mutating func cancel(on connection: inout AMQPConnection) throws(AMQPError) {
        if let tag = tag.take() { try connection.cancel(tag, channel: machine.channel) }
    }

    /// Requeues the unhandled messages, and stops consuming until ``DependencyWatch`` restarts the consumer.
    mutating func withdraw(on connection: inout AMQPConnection) throws(AMQPError) {
        workload.isWithdrawn = true
        id = MessageID.random()
        try perform(machine.stop(), on: &connection)
    }

    /// Adapts the priority to the replica's speed and the prefetch to the backlog, and then acknowledges the handled
    /// messages.
    mutating func advance(on connection: inout AMQPConnection) throws(AMQPError) {
        let (finished, isShuttingDown) = (buffer.finished, buffer.isClosed)
        machine.grade = health.grade
        if subscription.lease?.isOutpaced == true { machine.yieldLease(at: .now) }
        var actions = isShuttingDown ? [] : machine.adaptPriority(finished: finished, at: .now)
        if actions.isEmpty, !isShuttingDown, machine.isHandoverDue(at: .now) {
            actions = machine.handOver(consumers: try counts(on: &connection)?.consumers ?? 0, at: .now)
        }
        if actions.isEmpty {
            actions = machine.adaptPrefetch(finished: finished, isShuttingDown: isShuttingDown, at: .now)
        }
        try perform(actions, on: &connection)
        if actions == [.closeChannel] { try start(on: &connection, slowly: false) }
        try readAhead(on: &connection)
        if !machine.withholdsAcks(at: .now) { try acknowledge(on: &connection) }
    }

    private mutating func readAhead(on connection: inout AMQPConnection) throws(AMQPError) {
        guard subscription.usesFairQueuing, buffer.hasRoom, workload.timeWithoutProgress() < Self.maxStall else {
            return
        }
        try perform(machine.readAhead(), on: &connection)
    }

    private mutating func acknowledge(on connection: inout AMQPConnection) throws(AMQPError) {
        lastAcknowledged = .now
        let finished = buffer.takeFinished()
        let actions = machine.handled(finished, at: lastAcknowledged)
        if actions.isEmpty { return }
        try perform(actions, on: &connection)
        CrashPoints.pass(.acked, queue, finished, generation: machine.generation)
    }

    /// The counts of the queue; `nil` if they are unknown.
    mutating func counts(on connection: inout AMQPConnection) throws(AMQPError) -> QueueCounts? {
        let counts = try topology.queueCounts(of: queue, on: &connection)
        if let counts { machine.counted(counts) }
        return counts
    }

    /// Performs the actions of the state machine. An error closes the connection.
    mutating func perform(
        _ actions: [ConsumerStateMachine.Action], on connection: inout AMQPConnection
    ) throws(AMQPError) {
        for action in actions {
            let channel = machine.channel
            switch action {
            case .openChannel:
                try connection.openChannel(channel)
            case .fetch:
                // During the slow start each message is acknowledged at once.
                buffer.open(prefetch: 1, consumerID: id)
                try connection.get(queue, channel: channel)
                try withLeader { () throws(AMQPError) in try connection.sync(channel: channel, while: "fetching") }
            case .subscribe(let prefetch, let priority):
                let arguments: AMQPTable = priority.map { ["x-priority": .int($0)] } ?? [:]
                tag = try withLeader { () throws(AMQPError) in
                    try connection.consume(queue, prefetch: prefetch, channel: channel, arguments: arguments)
                }
                machine.subscribed(at: .now)
                buffer.open(prefetch: Int(prefetch), consumerID: id)
            case .cancel:
                try cancel(on: &connection)
                try acknowledge(on: &connection)
            case .acknowledge(let tag, let multiple):
                try connection.acknowledge(tag, multiple: multiple, channel: channel)
            case .closeChannel:
                try acknowledge(on: &connection)
                if machine.term?.lostConsumers ?? 0 > 0 { _ = try counts(on: &connection) }
                try connection.closeChannel(channel)
                releasedTerm = machine.term
                channelClosed()
            case .republishWaiting:
                republishWaiting()
            case .reconnect:
                try acknowledge(on: &connection)
                throw AMQPError(.connectionLost, "reduced the prefetch of '\(queue)', because its messages are large")
            }
        }
    }

    /// Makes a call that requires the queue's leader. A timeout is reported as `noLeader`.
    private func withLeader<T>(_ call: () throws(AMQPError) -> T) throws(AMQPError) -> T {
        do { return try call() } catch {
            guard error.code == .timedOut || error.code == .noLeader else { throw error }
            throw AMQPError(.noLeader, "the queue has no leader: \(error)")
        }
    }

    /// Discards the deliveries of a closed channel. The broker will redeliver them.
    private mutating func channelClosed() {
        workload.recordRequeue(upTo: machine.generation)
        machine.channelClosed()
        tag = nil
        arrived = []
        buffer.clear()
    }
}
