import CarameloHealth
import CarameloClient
import CarameloContract
import CarameloLanguages

/// The replies of a healthy system, with methods that inject faults.
struct Situation {
    static let now = Timestamp(milliseconds: 1_800_000_000_000)
    var replies = HealthReplies()

    init() {
        let names = Topology(retrySchedule: RetrySchedule(fast: false)).queues.map(\.name)
        let queues = names.filter { !Topology.isStorage($0) }.map { name in
            let isIdle = name.hasSuffix(".quarantine") || name.hasPrefix("retry.") || name.hasPrefix("assistant.")
            return ServiceHealth.Queue(name, messages: 0, consumers: isIdle ? 0 : 1)
        }
        for reporter in HealthReporter.allCases where reporter != .assistant {
            var health = ServiceHealth(of: reporter, at: Self.now)
            health.dependencies = [ServiceHealth.Dependency("server", problem: nil)]
            health.queues = queues
            replies.byService[reporter] = [health]
        }
    }

    /// Changes the queues whose names begin with `prefix` in the replies of the given services. A quarantine queue
    /// changes only if `prefix` is its full name.
    mutating func set(
        _ prefix: String, messages: Int? = 0, consumers: Int?, by reporters: [HealthReporter] = HealthReporter.allCases
    ) {
        for reporter in reporters {
            let queues = (replies.byService[reporter]?[0].queues ?? []).map { old in
                let isMeant = old.queue == prefix || old.queue.hasPrefix(prefix) && !old.queue.hasSuffix(".quarantine")
                return isMeant ? ServiceHealth.Queue(old.queue, messages: messages, consumers: consumers) : old
            }
            replies.byService[reporter]?[0].queues = queues
        }
    }

    mutating func silence(_ reporters: HealthReporter..., by error: ClientError = .noAnswer("", within: .zero)) {
        for reporter in reporters.isEmpty ? HealthReporter.allCases : reporters {
            replies.byService[reporter] = nil
            replies.failures[reporter] = error
        }
    }

    mutating func failServer(of reporter: HealthReporter) {
        replies.byService[reporter]?[0].dependencies = [
            ServiceHealth.Dependency("server", problem: "it does not answer")
        ]
    }

    /// Adds a replica on the host `pod-2`, which has run for a minute.
    mutating func addReplica(of reporter: HealthReporter, _ change: (inout ServiceHealth) -> Void) {
        var health = ServiceHealth(of: reporter, at: Self.now)
        health.replica = .init(id: "second", uptime: 60_000, handled: [:])
        health.replica?.host = "pod-2"
        change(&health)
        replies.byService[reporter, default: []].append(health)
    }

    /// Gives settings to the service's first replica, which has then run on the host `pod-1` for an hour.
    mutating func setSettings(_ settings: [String: String], of reporter: HealthReporter) {
        replies.byService[reporter]?[0].settings = settings
        replies.byService[reporter]?[0].replica = .init(id: "first", uptime: 3_600_000, handled: [:])
        replies.byService[reporter]?[0].replica?.host = "pod-1"
    }

    mutating func pend(_ id: String, seconds: Int) {
        replies.earlier = replies.byService[.bookingIntake]?[0]
        replies.byService[.bookingIntake]?[0].pending = Self.waiting(id, seconds: seconds)
    }

    static func waiting(_ id: String?, seconds: Int, count: Int = 4) -> ServiceHealth.Waiting {
        ServiceHealth.Waiting(count: count, since: now.advanced(bySeconds: -seconds), oldest: id)
    }
}
