import CarameloAMQP
import CarameloContract
import CarameloLocking
import Logging
import Metrics

/// Keeps messages that may crash their consumer away from all others: they wait in a queue of their own, and a child
/// process handles them, so that the service goes on working.
///
/// A message that returns unacknowledged is not suspect by itself: brokers restart, and pods are killed. It is moved
/// after several returns. From then on its *starts* are counted, each recorded before the handling starts.
final class Quarantine: Sendable {
    /// How often a message must return unacknowledged before it is moved.
    static let maxRequeues = 3

    private let service: ServiceContext
    private let wakeups: AsyncStream<Void>
    private let wakeupContinuation: AsyncStream<Void>.Continuation
    /// How often it was woken, and how many of these a finished child process has served.
    private let wakeupCounts = Locked((requested: 0, served: 0))

    /// Whether the child process runs, or is about to.
    var isActive: Bool { wakeupCounts.withLock { $0.served < $0.requested } }

    init(service: ServiceContext) {
        self.service = service
        (wakeups, wakeupContinuation) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Whether to move a message instead of handling it.
    static func isNeeded(for delivery: Delivery) -> Bool {
        delivery.requeueCount >= maxRequeues && Topology.isGuarded(delivery.queue)
    }

    /// Returns what to publish in place of messages that have returned often: a copy for the quarantine, or for queues
    /// without one a copy for the same queue. RabbitMQ 4 would drop the originals after 20 returns.
    func admit(_ deliveries: [Delivery]) -> [OutgoingMessage] {
        guard Topology.isGuarded(deliveries[0].queue) else {
            service.logger.info(
                "republishing messages that were requeued at least \(Self.maxRequeues) times",
                metadata: ["queue": "\(deliveries[0].queue)", "count": "\(deliveries.count)"])
            return deliveries.map(\.renewed)
        }
        service.logger.warning(
            "quarantining messages that were requeued at least \(Self.maxRequeues) times",
            metadata: ["queue": "\(deliveries[0].queue)", "count": "\(deliveries.count)"])
        service.telemetry.quarantined(deliveries[0].queue, deliveries.count)
        wake()
        return deliveries.map { $0.quarantined(starts: 1) }
    }

    /// Called when messages may wait in quarantine.
    func wake() {
        wakeupCounts.withLock { $0.requested += 1 }
        wakeupContinuation.yield()
    }

    /// Runs the child process whenever messages wait, until the task is cancelled.
    func run() async {
        for await _ in wakeups {
            let served = wakeupCounts.withLock { $0.requested }
            defer { wakeupCounts.withLock { $0.served = served } }
            while !Task.isCancelled {
                let status = await ChildProcess.run(name: QuarantineWorker.processName(of: service.name))
                if status == 0 { break }
                service.logger.error(
                    "the process that handles quarantined messages ended", metadata: ["status": "\(status)"])
                service.telemetry.quarantineEnded()
                try? await Task.sleep(for: .milliseconds(500))
            }
        }
    }
}

extension Delivery {
    /// The message for the quarantine of its queue.
    /// - Parameters:
    ///   - starts: how often its handling will have started then, the next time included. It is recorded before the
    ///     handling starts.
    ///   - delay: a delay before it.
    func quarantined(starts: Int, after delay: RetrySchedule.Delay? = nil) -> OutgoingMessage {
        var outgoing = copyForRepublishing
        outgoing.headers[FailureHeader.starts] = .int(Int64(starts))
        return OutgoingMessage(
            to: delay?.name ?? "", routingKey: QueueName.quarantine(of: queue), message: outgoing.trimmedToFrame)
    }
}
