import CarameloContract
import CarameloLanguages

/// The health of an installation, with advice for each problem. `bookings health` and the page `/health` show this
/// report, and its encoding is the output of `bookings health --json`. A number that is unknown is nil.
package struct HealthReport: Encodable, Sendable {
    package enum Status: String, Encodable, Sendable {
        /// No finding is a problem.
        case ok
        case problem
        /// No service has replied.
        case unreachable
    }

    package enum State: String, Encodable, Sendable {
        case ok
        /// Messages wait, and the queue has consumers.
        case busy
        /// A server or a replica works, but responds late.
        case slow
        /// A queue has no consumer.
        case stopped
        /// No replica can use a server, a replica has met an error, or a step's work does not proceed.
        case failing
        /// An optional service is not running, or no mail server is configured.
        case off
        case unknown
        /// Only replicas have these states. A silent replica receives queries, but has stopped replying.
        case starting, stopping, silent
        /// The states of the replicas in ``HealthReport/lostReplicas``.
        case lost, replaced

        package var isProblem: Bool { self == .stopped || self == .failing }
    }

    /// The state of one step in processing a booking.
    package struct Step: Encodable, Sendable {
        package let step: HealthStep
        package let service: String
        package let state: State
        /// The smallest number of consumers among the step's queues.
        package let consumers: Int?
        /// The number of ready messages in the step's queues.
        package let messages: Int?
    }

    /// The state of a server or store, as seen by the service that uses it.
    package struct Server: Encodable, Sendable {
        package let name: String
        package let service: String
        package let state: State
        package let detail: String?
    }

    /// One process of a service, as it has reported itself.
    package struct Replica: Encodable, Sendable {
        package let service: String
        package let id: String?
        package let host: String?
        package let version: String
        /// The seconds since the start.
        package let uptime: Int?
        package let state: State
        /// The error or the delay that explains the state.
        package let detail: String?
    }

    /// Work that waits outside the steps' queues, such as pending bookings or dead letters.
    package struct Waiting: Encodable, Sendable {
        package var count: Int?
        package var since: Timestamp?
        /// How long the oldest item has waited, by the clock of the reporting service.
        package var seconds: Int?
        /// The id of the oldest item.
        package var oldest: String?
    }

    /// A problem or a note, with advice.
    package struct Finding: Encodable, Sendable {
        package enum Level: String, Encodable, Sendable { case problem, note }

        package let level: Level
        /// The kind of finding, for scripts.
        package let code: String
        /// The service that the finding concerns; nil if it concerns no single service.
        package let service: String?
        package let text: String
        /// The recommended action. Commands are enclosed in backticks.
        package let fix: String
        /// The incident that the finding begins or continues.
        var fault: Incident.Kind?

        private enum CodingKeys: String, CodingKey {
            case level, code, service, text
            case fix = "mend"
        }
    }

    package let status: Status
    package let steps: [Step]
    package let servers: [Server]
    package let replicas: [Replica]
    package let pending: Waiting
    package let commands: Waiting
    package let letters: Waiting
    package let quarantined: Waiting
    package let retries: Waiting
    /// The release of one replica of each service that has replied, by service name.
    package let versions: [String: String]
    /// Problems come before notes, and causes before their effects.
    package let findings: [Finding]
    /// Only a watch knows of lost replicas. They are not encoded, because scripts count ``replicas`` as running.
    let lostReplicas: [Replica]
    let hasLastingFault: Bool

    private enum CodingKeys: CodingKey {
        case status, steps, servers, replicas, pending, commands, letters, quarantined, retries, versions, findings
    }

    /// - Parameter language: the language of the findings and of the servers' names.
    package init(_ replies: HealthReplies, in language: Language) {
        let checks = HealthChecks(replies, in: language)
        steps = HealthStep.allCases.map(checks.step)
        servers = HealthReporter.allCases.filter(\.hasServer).map(checks.server)
        replicas = HealthReporter.allCases.flatMap(checks.replicas)
        lostReplicas = HealthReporter.allCases.flatMap(checks.lostReplicas)
        hasLastingFault = replies.hasLastingFault
        pending = checks.pending
        commands = checks.commands
        letters = checks.letters
        quarantined = checks.quarantined
        retries = checks.retries
        versions = Dictionary(replicas.map { ($0.service, $0.version) }) { first, _ in first }
        guard !replies.byService.isEmpty else {
            findings = [checks.noReply]
            status = .unreachable
            return
        }
        let all =
            checks.topologyFindings + checks.databaseFindings + checks.serverFindings + checks.sharedRedisFindings
            + checks.settingFindings + checks.mailFindings + checks.replicaFindings
            + checks.lossFindings + checks.warningFindings + checks.serviceFindings + checks.progressFindings
            + checks.waitingFindings
        let problems = all.filter { $0.level == .problem && !replies.unconfirmedProblems.contains($0.code) }
        findings = problems + all.filter { $0.level == .note }
        status = problems.isEmpty ? .ok : .problem
    }
}
