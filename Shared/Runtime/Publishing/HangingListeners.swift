import CarameloAMQP
import CarameloConnections
import CarameloLocking

/// Keeps the events for a listener's queue that does not respond off the publishing connections, where each batch would
/// wait for the confirm timeout.
///
/// Such events are stored like refused events. A copy is published in the background on a separate connection. The copy
/// reaches the other listeners of the routing key, and its confirm shows that the queue responds again.
final class HangingListeners: Sendable {
    private typealias Kind = SubscriberTracker.Kind

    private struct State {
        var hanging: Set<Kind> = []
        /// The kinds that the broker has answered since the latest timeout.
        var responsive: Set<Kind> = []
        var copies: [Publication] = []
        var isSending = false
    }

    private static let confirmTimeout = Duration.seconds(1)
    /// Further copies are left out. The other listeners then get these events from the stored refused events.
    private static let maxCopies = 10_000
    /// Publishers choose their names, which are part of routing keys.
    private static let maxResponsiveKinds = 10_000

    private let state = Locked(State())

    /// Records that the broker has repeatedly not confirmed an event.
    func recordTimeout(of event: Publication) {
        state.withLock { state in
            if state.hanging.insert(event.kind).inserted { state.responsive = [] }
        }
    }

    /// Replaces the events that would hang by their detours.
    ///
    /// The same queue is usually bound to several routing keys. So while any kind hangs, the first event of every other
    /// kind is tried on the separate connection, which delays the caller by a second at most.
    func diverting(_ messages: [Publication], service: ServiceContext) async -> [Publication] {
        guard var known = state.withLock({ $0.hanging.isEmpty ? nil : $0.hanging.union($0.responsive) }) else {
            return messages
        }
        let probes = messages.indices.filter { messages[$0].isForListeners && known.insert(messages[$0].kind).inserted }
            .prefix(ChannelPoolRole.maxRoundSize)
        let confirmed = await publishSeparately(probes.map { messages[$0] }, service)
        let done = Set(confirmed.map { probes[$0] })
        return messages.indices.filter { !done.contains($0) }.flatMap { index in
            fallback(of: messages[index], service) ?? [messages[index]]
        }
    }

    /// What to publish instead of an event; `nil` unless its kind hangs.
    func fallback(of event: Publication, _ service: ServiceContext) -> [Publication]? {
        let needsSender: Bool? = state.withLock { state in
            guard state.hanging.contains(event.kind) else { return nil }
            if state.copies.count < Self.maxCopies { state.copies.append(event) }
            defer { state.isSending = true }
            return !state.isSending
        }
        guard let needsSender else { return nil }
        if needsSender { Task.detached { await self.sendCopies(service) } }
        service.refusals.record(event, logger: service.logger)
        return event.fallback
    }

    private func sendCopies(_ service: ServiceContext) async {
        while true {
            let batch = state.withLock { state in
                let batch = Array(state.copies.prefix(ChannelPoolRole.maxRoundSize))
                state.copies.removeFirst(batch.count)
                state.isSending = !batch.isEmpty
                return batch
            }
            if batch.isEmpty { return }
            await publishSeparately(batch, service)
        }
    }

    /// Publishes events once on a new connection, and records which kinds the broker answers in time.
    /// - Returns: the indices of the confirmed events.
    @discardableResult
    private func publishSeparately(_ events: [Publication], _ service: ServiceContext) async -> [Int] {
        if events.isEmpty { return [] }
        let connection = service.connection("hanging listeners", .auxiliary, PublishingRole())
        let timer = Task.after(Self.confirmTimeout) { await connection.stop() }
        defer {
            timer.cancel()
            Task { await connection.stop() }
        }
        await connection.start()
        guard let unconfirmed = try? await connection.publish(events) else { return [] }
        let hanging = Set(unconfirmed.filter(\.reason.isLoss).map { events[$0.index].kind })
        let responsive = Set(events.map(\.kind)).subtracting(hanging)
        state.withLock { state in
            if state.responsive.count > Self.maxResponsiveKinds { state.responsive = [] }
            state.hanging = state.hanging.subtracting(responsive).union(hanging)
            state.responsive = state.responsive.subtracting(hanging).union(responsive)
        }
        return events.indices.filter { index in !unconfirmed.contains { $0.index == index } }
    }
}
