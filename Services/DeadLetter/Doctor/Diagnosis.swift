import CarameloContract
import CarameloManagement
import CarameloRuntime

/// A problem that `dead-letter doctor` found in the broker.
struct Finding: Encodable {
    /// The affected resource, such as `queue pricing.accepted`.
    let subject: String
    /// What is wrong, and its consequences.
    let problem: String
    /// How to fix the problem.
    let fix: String
    /// Whether a busy, healthy broker can show the same symptom for several seconds.
    var mayBeTransient = false

    private enum CodingKeys: String, CodingKey {
        case subject, problem
        case fix = "mend"
    }
}

/// Compares a vhost with the topology that the services declare. The initializer runs all checks.
struct Diagnosis {
    let topology: Topology
    let state: BrokerState
    let vhost: String
    /// Returns the URL at which the management API deletes a binding.
    let address: (BrokerResource) -> String
    private(set) var findings: [Finding] = []
    /// Problems that do not affect Caramelo yet, or that the operator may be unable to fix. Warnings do not change the
    /// exit status.
    var warnings: [String] = []

    init(
        _ state: BrokerState, _ topology: Topology, vhost: String, failoverTime: Duration,
        address: @escaping (BrokerResource) -> String
    ) {
        self.state = state
        self.topology = topology
        self.vhost = vhost
        self.address = address
        checkVersion()
        checkNodes()
        checkTicktime()
        checkFailover(within: failoverTime)
        checkExchanges()
        checkQueues()
        checkShippedPolicies()
        checkOutcomeQueues()
        checkBindings()
        checkPublishers()
        checkDeadLettering()
    }

    /// Drops the findings that an earlier diagnosis did not have. Findings are compared by subject and fix, because the
    /// numbers in their problem texts may change.
    mutating func keepFindings(alsoIn earlier: Diagnosis) {
        findings.removeAll { finding in
            !earlier.findings.contains { $0.subject == finding.subject && $0.fix == finding.fix }
        }
    }

    /// The summary to print if there are no findings.
    var summary: String {
        let nodes = state.nodes.count
        return "\(topology.exchanges.count) exchanges, \(topology.queues.count) queues and \(topology.bindings.count) "
            + "bindings are as declared, on \(nodes) \(nodes == 1 ? "node" : "nodes")"
    }

    mutating func add(_ subject: String, _ problem: String, fix: String, mayBeTransient: Bool = false) {
        findings.append(Finding(subject: subject, problem: problem, fix: fix, mayBeTransient: mayBeTransient))
    }

    /// A `rabbitmqctl` command for this vhost.
    func rabbitmqctl(_ command: String) -> String { "rabbitmqctl -p '\(vhost)' \(command)" }

    static let runSetup = "run bookings broker setup"

    /// The fix for a missing exchange, queue or binding.
    var declareAgain: String {
        topology.isOperators
            ? Self.runSetup
            : "start a service: each declares everything, and restores its own queues within 30 s"
    }

    // MARK: Nodes

    /// The highest `net_ticktime`, in seconds, that the services' own timeouts allow for.
    private static let maxTicktime = 20

    private mutating func checkVersion() {
        guard state.isOlder(than: [3, 13]) else { return }
        warnings.append(
            "Before RabbitMQ 3.13, one expired command with a malformed x-death header stops all retry queues of a node. "
                + "Use 3.13 or later in production.")
    }

    /// Warns about a high `net_ticktime`. This is only a warning, because managed brokers do not offer the setting.
    /// ``checkFailover(within:)`` reports unsafe values as findings.
    private mutating func checkTicktime() {
        let ticktime = state.nodes.compactMap { $0.number("net_ticktime") }.max() ?? 0
        guard state.nodes.count > 1, ticktime > Self.maxTicktime else { return }
        warnings.append(
            "The broker takes \(ticktime) s or more to detect a lost node, and work can pause meanwhile. "
                + "If possible, set net_ticktime = 15 in rabbitmq.conf on all nodes.")
    }

    private mutating func checkNodes() {
        let blocked = "publishers are blocked on all nodes, so the services wait"
        for node in state.nodes {
            let checks = [
                (
                    !node.isTrue("running"), "is not running",
                    "start the node; if it is permanently lost: rabbitmqctl forget_cluster_node"
                ),
                (
                    node.isTrue("mem_alarm"), "has a memory alarm: \(blocked)",
                    "look for long queues (rabbitmqctl list_queues name messages memory); give the node more memory"
                ),
                (
                    node.isTrue("disk_free_alarm"), "has a disk alarm: \(blocked)",
                    "free space on the disk that holds its data"
                ),
                (
                    !node.texts("partitions").isEmpty,
                    "is partitioned from \(node.texts("partitions").joined(separator: ", ")), and both sides keep running",
                    "restart the nodes of the smaller side; set cluster_partition_handling = pause_minority"
                ),
            ]
            for (isWrong, problem, fix) in checks where isWrong { add("node \(node.name)", problem, fix: fix) }
        }
    }

    // MARK: Exchanges

    private mutating func checkExchanges() {
        for declared in topology.exchanges {
            let subject = "exchange \(declared.name)"
            guard let exchange = state.exchanges.first(where: { $0.name == declared.name }) else {
                add(
                    subject, "does not exist: publishing to it closes the publisher's channel",
                    fix: declareAgain)
                continue
            }
            if exchange.type != declared.type || !exchange.isPlain || !exchange.arguments.isEmpty {
                let more = exchange.arguments.map { ", \($0.key) \($0.value)" }.sorted().joined()
                let rest = exchange.isPlain ? "" : ", not durable, auto-delete or internal"
                add(
                    subject,
                    "is \(exchange.type)\(rest)\(more), where \(declared.type) and durable is declared: services can't start",
                    fix: "stop its publishers, delete the exchange with its bindings, and \(declareAgain)"
                )
            }
            let alternate = exchange.policy.flatMap { state.policies[$0]?["alternate-exchange"] }
            if let policy = exchange.policy, let alternate {
                add(
                    subject,
                    "has the alternate exchange \(alternate) by the policy \(policy): unroutable messages are not returned",
                    fix: "exclude this exchange from the policy \(policy)")
            }
        }
    }
}
