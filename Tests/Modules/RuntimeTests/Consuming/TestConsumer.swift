import CarameloAMQP

@testable import CarameloRuntime

/// A consumer's state machine with simulated time and delivery tags.
final class TestConsumer {
    typealias Actions = [ConsumerStateMachine.Action]

    var machine: ConsumerStateMachine
    var now = ContinuousClock.now
    /// The deliveries that no worker has handled yet, including those of closed channels.
    var unhandled: [Delivery] = []
    private(set) var lastTag: UInt64 = 0

    init(queue: String = "queue", batchLimit: Int = 256, prefetch: Int? = nil, needsLease: Bool = false) {
        var options = ConsumerOptions(Subscription(queue, batchLimit: batchLimit, prefetch: prefetch) { _ in [] })
        options.priority? = 10
        options.needsLease = needsLease
        machine = ConsumerStateMachine(options, at: now)
    }

    @discardableResult
    func start(slowly: Bool = false, isWithdrawn: Bool = false) -> Actions {
        machine.start(isWithdrawn: isWithdrawn, slowly: slowly, at: now)
    }

    func close() {
        machine.channelClosed()
        lastTag = 0
    }

    @discardableResult
    func deliver(
        _ count: Int = 1, events: Int = 1, bytes: Int = 200, isRedelivered: Bool = false, isSuspect: Bool = false
    ) -> Actions {
        var actions: Actions = []
        for _ in 0..<count {
            lastTag += 1
            let message = AMQPDelivery(
                channel: machine.channel, tag: lastTag, isRedelivered: isRedelivered, exchange: "e", routingKey: "k",
                message: AMQPMessage())
            for event in 1...events {
                let position = machine.acks.lastPosition + event
                unhandled.append(Delivery(message, from: "queue", epoch: machine.generation, position: position))
            }
            actions += machine.delivered(
                tag: lastTag, events: events, bytes: bytes, isRedelivered: isRedelivered, isSuspect: isSuspect, at: now)
        }
        return actions
    }

    func handle(at index: Int) -> Actions { machine.handled([unhandled.remove(at: index)], at: now) }

    @discardableResult
    func handleAll() -> Actions {
        defer { unhandled = [] }
        return machine.handled(unhandled, at: now)
    }

    func fetchNothing(channel: UInt16? = nil) -> Actions { machine.fetchedNothing(channel: channel ?? machine.channel) }

    /// - Parameter finished: how many of the last deliveries await their acknowledgement; by default all.
    func adaptPrefetch(finished: Int = .max, isShuttingDown: Bool = false) -> Actions {
        machine.adaptPrefetch(finished: unhandled.suffix(finished), isShuttingDown: isShuttingDown, at: now)
    }

    func stopIfStale(after seconds: Int, distrustsSilence: Bool = true) -> Actions {
        now += .seconds(seconds)
        return machine.stopIfStale(distrustsSilence: distrustsSilence, at: now)
    }

    func isPhantom(ready: Int, after seconds: Int = 5) -> Bool {
        now += .seconds(seconds)
        return machine.checkForPhantom(readyMessages: ready, at: now)
    }

    @discardableResult
    func takeOver(term: Int = 7, _ before: QueueCounts, then after: QueueCounts? = nil, isWithdrawn: Bool = false)
        -> Actions
    {
        guard let term = LeaseTerm(term, before: before, after: after ?? before) else { return [] }
        return machine.leaseAcquired(term, isWithdrawn: isWithdrawn, at: now)
    }
}
