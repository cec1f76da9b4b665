import CarameloAMQP
import CarameloContract
import CarameloLocking
import Logging

/// Publishes messages with publisher confirms, and repeats them until the broker has stored them.
package struct Publisher: Sendable {
    let connection: BrokerConnection<PublishingRole>
    let monitor: ConnectionMonitor
    let listeners: HangingListeners
    private let service: ServiceContext
    private let subscribers = SubscriberTracker()

    /// - Parameter first: the process's first publisher, whose knowledge of the listeners this publisher shares.
    init(_ name: String, service: ServiceContext, besides first: Publisher? = nil) {
        self.service = service
        listeners = first?.listeners ?? HangingListeners()
        let topology = service.topology
        monitor = ConnectionMonitor(name, .essential, service: service)
        connection = service.connection(
            monitor, PublishingRole { connection throws(AMQPError) in try topology.prepare(&connection) })
    }

    /// Publishes messages, and bundles of them for our own services, and returns when the broker has confirmed them
    /// all.
    ///
    /// Messages that are refused, returned as unroutable, or in doubt after a lost connection are published again with
    /// the same bytes and ids, without a time limit. If a listener's queue may be the cause, a message is replaced by
    /// its ``Publication/fallback``. Messages that need a missing exchange or queue wait until it exists again.
    /// - Throws: `CancellationError` if the service stops first.
    package func publish(_ messages: [OutgoingMessage]) async throws(CancellationError) {
        let start = ContinuousClock.now
        let plan = subscribers.plan(messages, by: service.name)
        let bundles = OutgoingMessage.bundles(of: messages).map { $0.publication(by: service.name) }
        let unrouted = Locked<Set<SubscriberTracker.Kind>>([])
        for round in Self.rounds(events: plan.first, bundles: bundles) {
            try await publish(round) { message in
                guard let kind = plan.kind(ofProbe: message) else { return false }
                unrouted.withLock { _ = $0.insert(kind) }
                return true
            }
        }
        let rest = subscribers.conclude(plan, unrouted: unrouted.withLock { $0 }).map {
            $0.publication(by: service.name)
        }
        if !rest.isEmpty { try await publish(rest) }
        service.telemetry.published(plan.first.count + bundles.count + rest.count, within: ContinuousClock.now - start)
    }

    /// Splits the messages into the rounds in which they are published. If there are few events, the most urgent
    /// message is published alone in the first round: the event for which other systems wait, or otherwise the next
    /// service's input. In a single round, the broker would route all messages before delivering the urgent message.
    private static func rounds(events: [Publication], bundles: [Publication]) -> [[Publication]] {
        var rest = events + bundles
        let awaited = events.firstIndex { Topology.isAwaited(exchange: $0.exchange) }
        let firstBundle: Int? = bundles.isEmpty ? nil : events.count
        guard events.count <= maxEventsForSplit, rest.count > 1, let first = awaited ?? firstBundle else {
            return [rest]
        }
        return [[rest.remove(at: first)], rest]
    }

    /// The largest number of events that is split into two rounds. One message usually causes this many events.
    private static let maxEventsForSplit = 4

    /// Publishes until the broker has confirmed each message or its fallback.
    /// - Parameter isExpected: whether the broker may return a message as unroutable without that being an error.
    private func publish(
        _ publications: [Publication], isExpected: @Sendable (Publication) -> Bool = { _ in false }
    ) async throws(CancellationError) {
        let fallbacks = Locked<[Publication]>([])
        let problem = PublishingProblem(service.health)
        defer { problem.clear() }
        do {
            let diverted = await listeners.diverting(publications, service: service)
            let routable = try await waitForTopology(of: listeners.refusals.rerouted(diverted), problem)
            try await connection.publishUntilConfirmed(routable) {
                CrashPoints.pass(.published)
            } recover: { unconfirmed, round in
                let unconfirmed = unconfirmed.filter { !($0.reason.isReturn && isExpected($0.message)) }
                if let returned = unconfirmed.first(where: { $0.reason.isReturn }) {
                    try await redeclareTopology(after: returned.message, "\(returned.reason)")
                }
                let toRepeat = unconfirmed.flatMap { message, reason -> [Publication] in
                    if let fallback = fallback(of: message, after: reason, inRound: round) {
                        fallbacks.withLock { $0 += fallback }
                        return []
                    }
                    // A message that was lost with two connections may be larger than the broker accepts.
                    return (round > 0 && reason.isLoss ? message.parts : nil) ?? [message]
                }
                if round > 0, !toRepeat.isEmpty, let first = unconfirmed.first {
                    problem.report(first.reason, of: first.message)
                }
                return try await waitForTopology(of: toRepeat, problem)
            }
        } catch { throw CancellationError() }
        let rest = fallbacks.withLock { $0 }
        if rest.isEmpty { return }
        try await publish(rest)
        await connection.perform { role, connection throws(AMQPError) in try role.renewChannel(on: &connection) }
    }

    /// Waits while the topology that the operator declares lacks an exchange or queue that the messages need. Without
    /// this wait, the broker would confirm a message that reaches only some of its queues.
    /// - Returns: the messages to publish.
    private func waitForTopology(of messages: [Publication], _ problem: PublishingProblem) async throws -> [Publication]
    {
        let topology = service.topology
        guard topology.topology.isOperators, !messages.isEmpty else { return messages }
        while true {
            // A new connection checks the topology before it is ready.
            try await connection.ready()
            guard let part = topology.missingPart(for: messages) else { return messages }
            problem.report(part.absence, destination: part.name)
            try await Task.sleep(for: .seconds(1))
            await connection.perform { role, connection throws(AMQPError) in
                if role.isReady { try topology.refresh(part, on: &connection) }
            }
        }
    }

    /// Decides how to continue with an unconfirmed message, and records a refusal. A message whose confirm times out on
    /// a second connection also counts as refused.
    /// - Returns: the messages to publish instead; `nil` to publish the same message again.
    private func fallback(of message: Publication, after reason: Unconfirmed.Reason, inRound round: Int)
        -> [Publication]?
    {
        switch reason {
        case .refused: break
        case .returned: return nil
        case .lost(let error):
            let hangs = error?.code == .timedOut && round > 0
            if message.isForListeners {
                if hangs { listeners.recordTimeout(of: message) }
                return listeners.fallback(of: message, service)
            }
            guard hangs, message.fallback != nil else { return nil }
        }
        listeners.refusals.record(message, logger: service.logger)
        return message.fallback
    }

    /// Redeclares or checks the topology after the broker has returned a message, which means that a binding is
    /// missing.
    private func redeclareTopology(after message: Publication, _ reason: String) async throws {
        let topology = service.topology
        service.logger.error(
            "unroutable: \(topology.topology.isOperators ? "a binding is missing" : "redeclaring the topology")",
            metadata: ["exchange": "\(message.exchange)", "routing_key": "\(message.routingKey)", "error": "\(reason)"])
        try await Task.sleep(for: TopologyDeclaration.redeclareDelay)
        await connection.perform { _, connection throws(AMQPError) in
            try topology.declare(on: &connection, channel: PublishingRole.channel)
        }
    }
}

extension Unconfirmed.Reason {
    var isReturn: Bool { if case .returned = self { true } else { false } }
    var isLoss: Bool { if case .lost = self { true } else { false } }
}
