import CarameloAMQP
import CarameloLocking

/// Tracks which kinds of event have no external subscriber, so that most events of these kinds need not be published.
///
/// An event that reaches no queue costs the broker nearly as much as an event that is delivered, and most kinds reach
/// no queue. If a batch has many events of a kind that reached no queue last time, only the first event is published,
/// as a probe with the mandatory flag. If the broker returns the probe, it would have dropped the other events too.
/// Otherwise they are published after the probe.
final class SubscriberTracker: Sendable {
    /// Identifies events that reach the same queues.
    struct Kind: Hashable {
        let exchange: String
        let routingKey: String

        /// Only the routing key is hashed, because few kinds differ only in their exchange.
        func hash(into hasher: inout Hasher) { hasher.combine(routingKey) }
    }

    /// Divides the messages of one call into messages to publish immediately, and events that wait for the result of a
    /// probe.
    struct Plan: Sendable {
        /// The messages to publish immediately.
        fileprivate(set) var first: [Publication] = []
        /// The message id of each kind's probe. The broker returns the probe if no queue is bound for it.
        fileprivate var probes: [Kind: String] = [:]
        /// The kinds whose other events wait for the probe.
        fileprivate var waitingKinds: [Kind] = []
        /// The events that wait for a probe.
        fileprivate var waiting: [OutgoingMessage] = []

        /// The kind of a returned probe; `nil` if the message is not a probe, in which case its return is an error.
        func kind(ofProbe message: Publication) -> Kind? {
            let kind = Kind(exchange: message.exchange, routingKey: message.routingKey)
            return probes[kind].flatMap { $0 == message.message.messageID ? kind : nil }
        }
    }

    /// The minimum number of events of one kind for which a probe is used. A returned message costs more than a few
    /// dropped events.
    private static let minEventsForProbe = 4

    /// The maximum number of kinds to remember. Each publisher has its own kinds, and publishers choose their names.
    private static let maxUnboundKinds = 1_000

    /// The kinds whose last probe was returned.
    private let unbound = Locked<Set<Kind>>([])

    /// Plans how to publish messages.
    /// - Parameter appID: the `app_id` for messages that have none.
    func plan(_ messages: [OutgoingMessage], by appID: String) -> Plan {
        var groups: [Kind: Group] = [:]
        let groupOfEach = messages.map { message in
            let kind = Kind(exchange: message.exchange, routingKey: message.routingKey)
            let group = groups[kind] ?? Group(kind, isUnbound: unbound.withLock { $0.contains(kind) })
            if group.size == 0 { groups[kind] = group }
            group.size += 1
            return group
        }
        var plan = Plan()
        for (message, group) in zip(messages, groupOfEach) {
            if message.isMandatory || group.size < Self.minEventsForProbe {
                plan.first.append(message.publication(by: appID))
            } else if !group.hasProbe, message.message.messageID != nil {
                // The id is taken from the publication, because a long id is truncated there.
                let probe = message.publication(by: appID, isProbe: true)
                plan.probes[group.kind] = probe.message.messageID
                plan.first.append(probe)
                group.hasProbe = true
                if group.isUnbound { plan.waitingKinds.append(group.kind) }
            } else if group.isUnbound {
                plan.waiting.append(message)
            } else {
                plan.first.append(message.publication(by: appID))
            }
        }
        return plan
    }

    /// The state that the messages of one kind share during a call, so that each message needs only one dictionary
    /// lookup.
    private final class Group {
        let kind: Kind
        let isUnbound: Bool
        var size = 0
        var hasProbe = false

        init(_ kind: Kind, isUnbound: Bool) {
            self.kind = kind
            self.isUnbound = isUnbound
        }
    }

    /// Records which kinds have no subscriber.
    /// - Parameter unrouted: the kinds whose probes were returned.
    /// - Returns: the waiting events that must be published, because their probe has reached a queue.
    func conclude(_ plan: Plan, unrouted: Set<Kind>) -> [OutgoingMessage] {
        if plan.probes.isEmpty { return [] }
        unbound.withLock { unbound in
            unbound.subtract(plan.probes.keys)
            if unbound.count > Self.maxUnboundKinds { unbound = [] }
            unbound.formUnion(unrouted)
        }
        if unrouted.isSuperset(of: plan.waitingKinds) { return [] }
        return plan.waiting.filter { !unrouted.contains(Kind(exchange: $0.exchange, routingKey: $0.routingKey)) }
    }
}
