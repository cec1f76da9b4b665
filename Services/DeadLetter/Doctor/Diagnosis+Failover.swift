import CarameloContract
import CarameloManagement

extension Diagnosis {
    /// The seconds that a queue's new leader needs to find a node unreachable: Erlang's default `net_setuptime`.
    private static let setupSeconds = 7

    /// Checks that the broker requeues a lost node's messages before booking-intake goes on without them.
    mutating func checkFailover(within limit: Duration) {
        guard state.nodes.count > 1 else { return }
        let ticktime = state.nodes.compactMap { $0.number("net_ticktime") }.max() ?? 0
        let timeout = disconnectedSeconds
        // A node is given up after 1.25 ticktimes. After an election, booking-intake waits for half of the limit.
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

    /// The longest timeout among booking-intake's queues of commands.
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
