import CarameloAMQP
import CarameloContract
import Logging
import Synchronization

extension BrokerAccess {
    /// Declares the topology again, in case somebody has deleted a part. A pause after each part lets the broker do
    /// other work.
    var topologyJob: BackgroundJob {
        BackgroundJob("topology declaration", every: .seconds(30)) {
            for part in service.topology.parts {
                await connection.refresh(part, of: service.topology)
                guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return }
            }
        }
    }

    /// Checks the urgent parts of an operator's topology: those that are missing, and those whose absence the broker
    /// would not report to a publisher.
    var missingPartsJob: BackgroundJob {
        let topology = service.topology
        let watched = topology.topology.isOperators ? topology.silentlySkippedParts : []
        return BackgroundJob("topology check", every: .seconds(5)) {
            for part in topology.missing.all + watched { await connection.refresh(part, of: topology) }
        }
    }

    /// Checks the quarantines of these queues, because another process may have left messages there.
    func quarantineJob(for queues: [String]) -> BackgroundJob {
        let hasStarted = Atomic(false)
        return BackgroundJob("quarantine check", every: .seconds(30), startsAtOnce: true) {
            if !hasStarted.exchange(true, ordering: .relaxed) {
                guard (try? await connection.ready()) != nil else { return }
                warnAboutHiddenQueues()
            }
            for queue in queues where Topology.isGuarded(queue) {
                guard await look(at: QueueName.quarantine(of: queue))?.messages ?? 0 > 0 else { continue }
                quarantine.wake()
                break
            }
        }
    }

    private func warnAboutHiddenQueues() {
        let hidden = service.topology.hiddenQueues
        if hidden.isEmpty { return }
        service.logger.warning(
            """
            the broker does not let this user look for some queues, so nobody notices here when one is missing \
            or full, and reconciliation pauses: run `bookings broker setup`
            """, metadata: ["queues": "\(hidden.joined(separator: " "))"])
    }
}
