import CarameloAMQP
import CarameloContract
import CarameloLocking
import Logging
import Metrics

/// Isolates messages that may crash their consumer. They wait in a separate queue and are handled by a child process,
/// so that the service keeps working.
///
/// A single requeue does not make a message a suspect, because brokers restart and pods are killed. A message is
/// quarantined after several requeues. From then on, each *start* of its handling is counted in a header, which is
/// published before the handling starts, because running out of memory kills the whole container.
final class Quarantine: Sendable {
    /// The number of requeues after which a message is quarantined.
    static let maxRequeues = 3
    /// The limit after an outage. It stays below the 20 requeues after which RabbitMQ 4 drops a message by default.
    private static let maxRequeuesAfterOutage = 15

    private let service: ServiceContext
    private let wakeups: AsyncStream<Void>
    private let wakeupContinuation: AsyncStream<Void>.Continuation
    /// The number of calls of ``wake()``, and how many of them were made before the last finished child process
    /// started.
    private let wakeupCounts = Locked((requested: 0, served: 0))

    /// Whether the child process is running or about to start.
    var isActive: Bool { wakeupCounts.withLock { $0.served < $0.requested } }

    init(service: ServiceContext) {
        self.service = service
        (wakeups, wakeupContinuation) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// The number of requeues from which this replica suspects a message.
    ///
    /// The broker also counts the requeues that outages cause, so a replica that has just seen an outage accepts more
    /// requeues. If such a message does crash the replica, the next process has seen no outage, and suspects it.
    var requeueLimit: Int { service.health.hadRecentOutage ? Self.maxRequeuesAfterOutage : Self.maxRequeues }

    /// Whether to quarantine a message instead of handling it.
    func isNeeded(for delivery: Delivery) -> Bool {
        delivery.requeueCount >= requeueLimit && Topology.isGuarded(delivery.queue)
    }

    /// Returns the copies to publish for messages that were requeued often. A copy goes to the quarantine, or back to
    /// the same queue if that queue has no quarantine. RabbitMQ 4 would drop the originals after 20 requeues.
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

    /// Starts the child process. Call this when messages may be waiting in quarantine.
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
                let status = await ChildProcess.run(of: service.name)
                if status == 0 { break }
                service.logger.error(
                    "the process that handles quarantined messages ended", metadata: ["status": "\(status)"])
                service.telemetry.quarantineEnded()
                try? await Task.sleep(for: .milliseconds(500))
            }
        }
    }
}
