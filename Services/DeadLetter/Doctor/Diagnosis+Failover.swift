import CarameloContract
import CarameloManagement

extension Diagnosis {
    /// How long a queue's new leader takes to find a node unreachable. This is Erlang's default `net_setuptime`.
    private static let setupSeconds = 7

    /// Checks that the broker requeues the messages of a lost node within `limit`, after which booking-intake continues
    /// without these messages.
    mutating func checkFailover(within limit: Duration) {
        guard state.nodes.count > 1 else { return }
        let ticktime = state.nodes.compactMap { $0.number("net_ticktime") }.max() ?? 0
        let timeout = disconnectedSeconds
        // The broker declares a node down after 1.25 times `net_ticktime`. After a leader election, booking-intake
        // waits for only half of the limit.
        let needed = max((ticktime * 5 + 3) / 4 + timeout + 5, 2 * (Self.setupSeconds + timeout))
        guard .seconds(needed) > limit else { return }
        let cause =
            "net_ticktime is \(ticktime) s" + (timeout > 0 ? ", \(DisconnectedTimeout.policyKey) \(timeout) s" : "")
        add(
            "BROKER_FAILOVER_SECONDS",
            "is \(limit.components.seconds), but the broker needs \(needed) (\(cause)): "
                + "after a lost node, commands can be reordered or wrongly answered not_found",
            fix: "raise the setting; or set net_ticktime = 15 in rabbitmq.conf, and \(Self.runSetup)")
    }

    /// The longest timeout for disconnected consumers among booking-intake's command queues, in seconds.
    private var disconnectedSeconds: Int {
        guard DisconnectedTimeout.applies(version: state.version, nodes: state.nodes.count) else { return 0 }
        let queues = state.queues.filter {
            $0.name.hasPrefix(HealthReporter.bookingIntake.rawValue) && Topology.isGuarded($0.name)
        }
        let timeouts = queues.map { queue in
            // The effective policy is part of the statistics, which a new queue does not have yet.
            let policy = queue.table("effective_policy_definition") ?? queue.policy.flatMap { state.policies[$0] }
            return policy?[DisconnectedTimeout.policyKey].flatMap { Int($0) } ?? DisconnectedTimeout.defaultMilliseconds
        }
        return ((timeouts.max() ?? 0) + 999) / 1_000
    }
}
