import CarameloAMQP
import CarameloConnections
import CarameloContract
import Logging
import ServiceLifecycle

/// Handles the messages of one subscription in batches. The handler stores their effect, the resulting events are
/// published and confirmed, and then the messages are acknowledged.
struct Worker: Sendable {
    let consumer: Consumer
    let broker: BrokerAccess
    let telemetry: QueueTelemetry
    /// Publishes messages, and returns when the broker has confirmed them.
    let publish: @Sendable ([OutgoingMessage]) async throws(CancellationError) -> Void

    private var subscription: Subscription { consumer.subscription }
    private var buffer: DeliveryBuffer { consumer.buffer }
    private var workload: Workload { consumer.workload }
    private var service: ServiceContext { broker.service }

    /// How long messages are held while a dependency is unavailable, unless ``DependencyWatch`` withdraws the replica
    /// earlier. After this time they are requeued, because the broker closes a channel that holds a message for 30
    /// minutes.
    private static let maxHoldTime = Duration.seconds(180)
    /// The hold time for a queue with a lease. It is short, because no other replica can consume the queue meanwhile.
    private static let maxHoldTimeWithLease = Duration.seconds(2)

    /// Thrown to abandon a batch whose messages have already been requeued.
    private struct BatchRequeued: Error {}

    /// Handles batches until the buffer is closed.
    func run() async {
        await subscription.begin?()
        while let batch = await buffer.take(subscription.batchLimit) {
            let start = ContinuousClock.now
            do {
                try await process(batch)
                // Without this wait, a backlog of queries would become a backlog of replies, which has no fair queuing.
                if subscription.usesFairQueuing { try await broker.replier.waitForRoom() }
                if subscription.minBatchInterval > .zero, batch.count < subscription.batchLimit {
                    try await Task.sleep(until: start + subscription.minBatchInterval, clock: .continuous)
                }
            } catch is CancellationError {
                // The rest of a partly handled bundle is not republished, because the broker redelivers the whole
                // bundle.
                if !subscription.isQuery { _ = buffer.takeRemaining() }
                return
            } catch is BatchRequeued {
                continue
            } catch {
                await requeue(batch, after: error)
            }
        }
    }

    private func process(_ batch: [Delivery]) async throws {
        try await CrashPoints.within(subscription.queue, batch) {
            let start = ContinuousClock.now
            workload.begin(batch)
            defer { workload.end(batch) }
            let redelivered = subscription.isQuery ? 0 : batch.count(where: \.delivery.isRedelivered)
            consumer.takeovers.begin(redelivered: redelivered)
            defer { consumer.takeovers.end(redelivered: redelivered) }
            CrashPoints.pass(.received)
            // Messages that may crash the process go to quarantine first, except in a queue with a lease, where they
            // must keep their position.
            let hasQuarantine = !subscription.isQuery && subscription.lease == nil
            let requeueLimit = broker.quarantine.requeueLimit
            let suspects = hasQuarantine ? batch.filter { $0.requeueCount >= requeueLimit } : []
            if !suspects.isEmpty {
                try await publish(broker.quarantine.admit(suspects))
                finish(suspects)
                telemetry.handled(suspects.count, within: ContinuousClock.now - start)
            }
            let batch = suspects.isEmpty ? batch : batch.filter { $0.requeueCount < requeueLimit }
            if batch.isEmpty { return }
            var fresh = subscription.isQuery ? batch.filter(\.isFreshQuery) : batch
            var trace = service.tracer.map { BatchTrace(fresh, from: subscription.queue, $0) }
            if let trace { fresh = trace.deliveries }
            let dispositions = fresh.isEmpty ? [] : try await handle(fresh)
            CrashPoints.pass(.stored)
            if let delay = zip(fresh, dispositions).compactMap(recordRetry).max() {
                try await subscription.store?.expectRetry(in: subscription.queue, after: delay)
            }
            var messages: [OutgoingMessage] = []
            for (index, (delivery, disposition)) in zip(fresh, dispositions).enumerated() {
                let outgoing = service.apply(disposition, to: delivery, broker.replier, isQuery: subscription.isQuery)
                messages += trace?.conclude(index, disposition, outgoing) ?? outgoing
            }
            if !messages.isEmpty { try await publish(messages) }
            CrashPoints.pass(.confirmed)
            trace?.confirm()
            finish(batch)
            telemetry.handled(batch.count, within: ContinuousClock.now - start)
            trace?.end()
            for message in messages { await message.afterConfirm?() }
        }
    }

    /// Records a message that will return from a retry queue, for the health report.
    /// - Returns: the message's delay; `nil` if the message is not retried.
    private func recordRetry(of delivery: Delivery, after disposition: Disposition) -> Duration? {
        switch disposition {
        case .setAside:
            workload.recordSetAside()
            return .milliseconds(service.retrySchedule.delays[0].milliseconds)
        case .retry(let error):
            guard let next = service.retrySchedule.delay(after: delivery.attempts) else { return nil }
            let delay = Duration.milliseconds(next.milliseconds)
            workload.recordFailure(error, failures: delivery.attempts + 1, retryingIn: delay)
            return delay
        default: return nil
        }
    }

    /// Marks messages as handled; they are acknowledged soon.
    private func finish(_ batch: [Delivery]) {
        guard buffer.finish(batch) else { return }
        consumer.connection.performLater { role, connection throws(AMQPError) in try role.advance(on: &connection) }
    }

    /// Calls the handler, and repeats the call while a dependency is unavailable. If the batch fails for another
    /// reason, its messages are handled one by one.
    private func handle(_ deliveries: [Delivery]) async throws -> [Disposition] {
        let start = ContinuousClock.now
        var batch = deliveries
        var attempt = 0
        // Queries that were read ahead are already acknowledged, so the broker does not requeue them.
        let abandonment = Abandonment { !subscription.isQuery && workload.isRequeued(deliveries[0]) }
        while true {
            if workload.isWithdrawn { throw BatchRequeued() }
            do {
                let dispositions = try await Abandonment.$current.withValue(abandonment) {
                    try await broker.watchdog.time { try await service.handle(batch, by: subscription) }
                }
                service.health.report(subscription.queue, nil)
                return dispositions
            } catch is DependencyUnavailable where abandonment.applies() {
                if !workload.isWithdrawn { service.health.report(subscription.queue, nil) }
                throw BatchRequeued()
            } catch let unavailable as DependencyUnavailable {
                service.health.report(subscription.queue, unavailable.description)
                service.logger.warning("waiting for \(unavailable.name)", metadata: ["error": "\(unavailable.reason)"])
                let limit = subscription.lease == nil ? Self.maxHoldTime : Self.maxHoldTimeWithLease
                if ContinuousClock.now - start > limit { throw unavailable }
                try await cancelWhenGracefulShutdown { [attempt] in try await backOff(after: attempt) }
                attempt += 1
                if subscription.isQuery, !batch.contains(where: \.isFreshQuery) {
                    // All queries have expired. The problem is cleared, or the replica would stay unready until the
                    // next query arrives.
                    service.health.report(subscription.queue, nil)
                    return batch.map { _ in .done() }
                }
                batch = batch.map(\.asRepeat)
            } catch let error as CancellationError {
                throw error
            } catch {
                // In a queue with a lease, a retry would put the message behind later messages.
                if subscription.lease != nil { throw error }
                if batch.count == 1 { return [Disposition(failure: error)] }
                var dispositions: [Disposition] = []
                for delivery in batch { dispositions += try await handle([delivery.asRepeat]) }
                return dispositions
            }
        }
    }

    /// Waits before the next attempt. The wait ends early when the server recovers.
    private func backOff(after attempt: Int) async throws {
        let end = ContinuousClock.now + min(Backoff.delay(attempt), .seconds(5))
        var isUnavailable: Bool { service.health.server?.state.problem != nil }
        guard isUnavailable else { return try await Task.sleep(until: end, clock: .continuous) }
        repeat { try await Task.sleep(for: .milliseconds(200)) } while isUnavailable && .now < end
    }

    /// Requeues the subscription's messages. ``DependencyWatch`` resumes consuming when the dependency is available
    /// again. For a queue with a lease, the term ends instead, and any working replica can take over, including this
    /// replica.
    private func requeue(_ batch: [Delivery], after error: any Error) async {
        service.logger.warning("messages given back", metadata: ["queue": "\(consumer.queue)", "error": "\(error)"])
        guard let term = batch[0].term else { return await consumer.withdraw() }
        workload.recordFailure("\(error)", failures: batch[0].requeueCount + 1, retryingIn: .seconds(5))
        service.health.report(consumer.queue, nil)
        await consumer.connection.end(term: term)
    }
}

extension Delivery {
    /// Whether a query is still worth handling: its sender still waits, and it is not suspected of crashing consumers.
    var isFreshQuery: Bool { wait < .milliseconds(Topology.queryTimeToLive) && requeueCount < Quarantine.maxRequeues }
}
