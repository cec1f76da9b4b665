import CarameloAMQP
import CarameloContract
import Logging
import Synchronization

extension BrokerAccess {
    /// A job that redeclares or checks parts of the topology, in case somebody has deleted them. Each service is
    /// responsible for the bindings of its own queues. A deleted queue is noticed by its consumer instead. The job
    /// pauses after each part, so that the broker can do other work.
    var topologyJob: BackgroundJob {
        let own = Set(consumers.map(\.queue))
        let shared = Set(watchesSharedParts ? service.topology.sharedParts.map(\.name) : [])
        let parts = service.topology.parts.filter { part in
            guard case .binding(let binding) = part else { return shared.contains(part.name) }
            return own.contains(binding.destination) || shared.contains(binding.destination)
        }
        return BackgroundJob("topology declaration", every: .seconds(28)) {
            for part in parts {
                await inspector.refresh(part)
                guard (try? await Task.sleep(for: .milliseconds(10))) != nil else { return }
            }
        }
    }

    /// A job that frequently checks two kinds of parts in a topology that the operator declares: missing parts, and
    /// parts whose absence the broker would not report to a publisher.
    var missingPartsJob: BackgroundJob {
        let topology = service.topology
        let watched = topology.topology.isOperators && watchesSharedParts ? topology.silentlySkippedParts : []
        return BackgroundJob("topology check", every: .seconds(5)) {
            for part in topology.missing.all + watched { await inspector.refresh(part) }
        }
    }

    /// Whether this service checks the parts that several services share. Only booking-intake does, because only its
    /// messages have several destinations.
    private var watchesSharedParts: Bool { service.name == HealthReporter.bookingIntake.rawValue }

    /// A job that checks the quarantines of the consumed queues, because another process may have left messages there.
    var quarantineJob: BackgroundJob {
        let hasStarted = Atomic(false)
        return BackgroundJob("quarantine check", every: .seconds(30), startsAtOnce: true) {
            if !hasStarted.exchange(true, ordering: .relaxed) {
                guard (try? await inspector.connection.ready()) != nil else { return }
                warnAboutHiddenQueues()
            }
            for queue in consumers.map(\.queue) where Topology.isGuarded(queue) {
                guard await inspector.queueCounts(of: QueueName.quarantine(of: queue))?.messages ?? 0 > 0 else {
                    continue
                }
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
            this broker user may not check some queues, so missing or full queues are not detected and \
            reconciliation is paused: run `bookings broker setup`
            """, metadata: ["queues": "\(hidden.joined(separator: " "))"])
    }
}
