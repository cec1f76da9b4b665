import CarameloContract
import CarameloLanguages

/// Whether all is well, and what to do if not. `bookings health` and the page `/health` show it, and it encodes as the
/// command's `--json`. A number that is unknown is nil.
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
        /// A queue has no consumer.
        case stopped
        /// A server fails; or the service of a step does not reply, makes no progress, or its server fails.
        case failing
        /// An optional service is not running.
        case off
        case unknown

        package var isProblem: Bool { self == .stopped || self == .failing }
    }

    /// A step of a booking's way.
    package struct Step: Encodable, Sendable {
        package let step: HealthStep
        package let service: String
        package let state: State
        /// The fewest that one of its queues has.
        package let consumers: Int?
        /// The messages that are ready in its queues.
        package let messages: Int?
    }

    /// A server or store, as the service that needs it sees it.
    package struct Server: Encodable, Sendable {
        package let name: String
        package let service: String
        package let state: State
        package let detail: String?
    }

    /// Things that wait outside the queues of the steps.
    package struct Waiting: Encodable, Sendable {
        package var count: Int?
        package var since: Timestamp?
        /// How long the oldest has waited, by its service's clock.
        package var seconds: Int?
        /// The oldest one's id.
        package var oldest: String?
    }

    package struct Finding: Encodable, Sendable {
        package enum Level: String, Encodable, Sendable { case problem, note }

        package let level: Level
        /// The kind of finding, for scripts.
        package let code: String
        /// The service that it is about, if it is one.
        package let service: String?
        package let text: String
        /// What to do. Commands stand between backticks.
        package let fix: String

        private enum CodingKeys: String, CodingKey {
            case level, code, service, text
            case fix = "mend"
        }
    }

    package let status: Status
    package let steps: [Step]
    package let servers: [Server]
    package let pending: Waiting
    package let commands: Waiting
    package let letters: Waiting
    package let quarantined: Waiting
    package let retries: Waiting
    /// The release of each replica that has replied, by service.
    package let versions: [String: String]
    /// Problems first, causes before their effects.
    package let findings: [Finding]

    /// - Parameter language: that of the findings and the servers' names.
    package init(_ replies: HealthReplies, in language: Language) {
        let checks = HealthChecks(replies, in: language)
        steps = HealthStep.allCases.map(checks.step)
        servers = HealthReporter.allCases.filter(\.hasServer).flatMap(checks.servers)
        pending = checks.pending
        commands = checks.commands
        letters = checks.letters
        quarantined = checks.quarantined
        retries = checks.retries
        versions = Dictionary(uniqueKeysWithValues: replies.answers.map { ($0.key.rawValue, $0.value.version) })
        guard !replies.answers.isEmpty else {
            findings = [checks.noReply]
            status = .unreachable
            return
        }
        let all =
            checks.topologyFindings + checks.serverFindings + checks.currencyFindings + checks.readinessFindings
            + checks.lossFindings + checks.warningFindings + checks.serviceFindings + checks.progressFindings
            + checks.waitingFindings
        let problems = all.filter { $0.level == .problem }
        findings = problems + all.filter { $0.level == .note }
        status = problems.isEmpty ? .ok : .problem
    }
}
