import CarameloAMQP
import CarameloLocking

/// Tracks which kinds of event have no external subscriber, to avoid publishing them one by one.
///
/// An event that reaches no queue costs the broker nearly as much as one that does, and most kinds reach none. So if a
/// batch has many events of a kind that reached no queue last time, only the first is published, as a probe. If the
/// broker returns the probe, it would have dropped the others too. Otherwise they are published after it.
final class SubscriberTracker: Sendable {
    /// Events that reach the same queues.
    struct Kind: Hashable {
        let exchange: String
        let routingKey: String

        /// Few kinds differ only in their exchange.
        func hash(into hasher: inout Hasher) { hasher.combine(routingKey) }
    }

    /// What becomes of the messages of one call.
    struct Plan: Sendable {
        /// What is published at once.
        fileprivate(set) var first: [Publication] = []
        /// The message id of each kind's probe. The broker returns the probe if no queue is bound for it.
        fileprivate var probes: [Kind: String] = [:]
        /// The kinds whose other events wait for the probe.
        fileprivate var waitingKinds: [Kind] = []
        /// Those events.
        fileprivate var waiting: [OutgoingMessage] = []

        /// The kind that a returned probe stands for; `nil` if the message is no probe, which makes its return an
        /// error.
        func kind(ofProbe message: Publication) -> Kind? {
            let kind = Kind(exchange: message.exchange, routingKey: message.routingKey)
            return probes[kind].flatMap { $0 == message.message.messageID ? kind : nil }
        }
    }

    /// The minimum number of events that is worth a probe. A return costs more than a few dropped events.
    private static let minEventsForProbe = 4

    /// The maximum number of kinds to remember. Each publisher has its own kinds, and publishers choose their names.
    private static let maxUnboundKinds = 1_000

    /// The kinds whose last probe was returned.
    private let unbound = Locked<Set<Kind>>([])

    /// Plans how to publish messages.
    /// - Parameter appID: their `app_id`, unless they have one.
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
                // The id must be the one that is sent, since a long one is cut.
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

    /// What the messages of one kind in a call share, so that each message needs only one lookup.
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
    /// - Parameter quiet: the kinds whose probes were returned.
    /// - Returns: the held-back events that must be published after all.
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
