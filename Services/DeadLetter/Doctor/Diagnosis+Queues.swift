import CarameloAMQP
import CarameloContract
import CarameloLanguages
import CarameloManagement
import CarameloRuntime

extension Diagnosis {
    /// Checks the arguments, policies, members and consumers of the declared queues, and checks the store's queues.
    mutating func checkQueues() {
        for declared in topology.queues {
            guard let queue = state.queues.first(where: { $0.name == declared.name }) else {
                add(
                    "queue \(declared.name)", "does not exist: its messages are returned or lost",
                    fix: declareAgain)
                continue
            }
            compare(queue, declared.arguments.mapValues(\.description))
            checkPolicies(of: queue)
            checkMembers(of: queue)
            checkConsumers(of: queue)
        }
        for store in state.queues where Topology.isStore(store.name) {
            let isJournal = store.name.hasPrefix(RecoveryJournal.name)
            compare(store, isJournal ? RecoveryJournal.arguments.mapValues(\.readable) : ["x-queue-type": "stream"])
            checkPolicies(of: store)
            checkMembers(of: store)
        }
        checkUnusedQueues()
    }

    private mutating func compare(_ queue: BrokerResource, _ declared: [String: String]) {
        var differences: [String] = []
        if !queue.isPlain { differences.append("it is transient, auto-delete or exclusive") }
        for name in Set(declared.keys).union(queue.arguments.keys).sorted() {
            guard declared[name] != queue.arguments[name] else { continue }
            // A different delivery limit only makes a declaration fail, and services declare nothing if the operator
            // manages the topology.
            if name == "x-delivery-limit", topology.isOperators, !hasLowLimit(queue) { continue }
            let actual = queue.arguments[name] ?? "not set"
            let wanted = declared[name] ?? "not set"
            differences.append("\(name) is \(quoted(actual)), declared \(quoted(wanted))")
        }
        guard !differences.isEmpty else { return }
        add(
            "queue \(queue.name)", differences.joined(separator: "; ") + ": services can't start, or lose messages",
            fix: declared["x-queue-type"] == "stream" && queue.name != QueueName.intakeDatabase
                ? "save the letters (dead-letter export --status all), then: "
                    + rabbitmqctl("delete_queue '\(queue.name)'") + ", restart dead-letter, and dead-letter import"
                : "drain the queue or move its messages with a shovel; when it is empty: "
                    + rabbitmqctl("delete_queue '\(queue.name)'") + ", and \(declareAgain)")
    }

    func quoted(_ value: String) -> String { value.isEmpty ? "''" : value }

    private mutating func checkMembers(of queue: BrokerResource) {
        let subject = "queue \(queue.name)"
        let members = queue.texts("members").count
        let online = queue.texts("online").count
        guard members > 0 else { return }
        if online * 2 <= members {
            add(
                subject, "has \(online) of \(members) members online, and is unavailable without a majority",
                fix: "start the nodes of the offline members: \(offlineMembers(queue))")
        } else if online < members {
            add(
                subject, "has \(online) of \(members) members online",
                fix:
                    "start \(offlineMembers(queue)); if a node is permanently lost: rabbitmq-queues delete_member and add_member"
            )
        }
        if queue.type == "quorum", online * 2 > members, !queue.texts("online").contains(queue.text("leader")) {
            add(
                subject, "has no leader although a majority is online",
                fix:
                    "check the nodes' logs; if the problem lasts for a minute, restart one of \(queue.texts("online").joined(separator: ", "))"
            )
        }
        // A stream can be read only on a node that has a member.
        let wanted = queue.type == "stream" ? state.nodes.count : min(3, state.nodes.count)
        if members < wanted {
            add(
                subject,
                "has \(members == 1 ? "one member" : "\(members) members") in a cluster of \(state.nodes.count) nodes",
                fix: queue.type == "quorum"
                    ? "rabbitmq-queues grow NODE all --vhost-pattern '\(vhost)', for each node that has none"
                    : "rabbitmq-streams add_replica --vhost '\(vhost)' \(queue.name) NODE, for each node that has none")
        }
    }

    private func offlineMembers(_ queue: BrokerResource) -> String {
        Set(queue.texts("members")).subtracting(queue.texts("online")).sorted().joined(separator: ", ")
    }

    private mutating func checkConsumers(of queue: BrokerResource) {
        guard let isConsumed = state.consumed?.contains(queue.name) else { return }
        switch topology.use(of: queue.name) {
        case .consumer where !isConsumed:
            let service = queue.name == QueueName.deadLetters ? "dead-letter" : queue.name.prefix { $0 != "." }
            add(
                "queue \(queue.name)", "has no consumer; \(Self.backlog(of: queue)) waiting",
                fix: "start \(service), or check its /readyz")
        case .timer where isConsumed:
            add(
                "queue \(queue.name)", "has a consumer, which removes messages that are waiting for a retry",
                fix: "stop that consumer")
        default: break
        }
    }

    private static func backlog(of queue: BrokerResource) -> String {
        queue.number("messages").map { NumberFormat.count($0, "message") } ?? "an unknown number of messages"
    }

    /// Warns about undeclared queues that are named like Caramelo's queues. On a shared broker, such a queue may belong
    /// to another application.
    private mutating func checkUnusedQueues() {
        for queue in state.queues where Topology.looksLikeOurs(queue.name) && !Topology.isStore(queue.name) {
            guard !topology.declares(queue.name) else { continue }
            warnings.append(
                "The queue \(queue.name), with \(Self.backlog(of: queue)), is named like Caramelo's queues, but is not "
                    + "used. It belongs to another application, another release, or another value of FAST_RETRY.")
        }
    }
}

extension Topology {
    /// How messages are expected to leave a queue.
    enum Use {
        /// A service must always consume the queue.
        case consumer
        /// The broker dead-letters the messages after a delay, and the queue must have no consumer.
        case timer
        /// The queue may or may not have a consumer.
        case optionalConsumer
    }

    func declares(_ queue: String) -> Bool { queues.contains { $0.name == queue } }

    func use(of name: String) -> Use {
        let arguments = queues.first { $0.name == name }?.arguments ?? [:]
        if name.hasPrefix("retry.") { return .timer }
        // The assistant is optional.
        let isOptional =
            arguments["x-queue-type"] == .text("stream") || name.hasSuffix(QueueName.quarantine(of: ""))
            || name == QueueName.assistantQuestions || name == QueueName.health(of: .assistant)
        return isOptional ? .optionalConsumer : .consumer
    }

    /// Whether a queue belongs to the store. dead-letter declares such queues on demand.
    static func isStore(_ name: String) -> Bool { name.hasPrefix(QueueName.deadLetterStore + ".") }

    /// Whether a queue is named like the queues of this or another release of Caramelo.
    static func looksLikeOurs(_ name: String) -> Bool {
        let services = RouteTable.all.flatMap(\.queues).map { $0.prefix { $0 != "." } }
        return (services + ["retry"]).contains { name.hasPrefix($0 + ".") }
    }
}
