import CarameloClient
import CarameloExperiments
import CarameloHealth
import CarameloLanguages

/// Checks after the load that every required service is running and has processed its backlog.
package struct FinalHealth {
    /// Whether the login may send health queries.
    private(set) var isPermitted = true
    private var problems: [Verdict.Finding] = []
    /// The shortest backlog seen for each step. With other traffic, the queues may never be empty at the same time.
    private var backlogs: [HealthStep: (service: String, messages: Int)] = [:]

    /// Repeats the health check until it has no findings, or no backlog has shrunk within the timeout.
    package static func wait(at amqpURL: String, timeout: Duration, _ log: ProgressLog) async throws -> FinalHealth {
        // This needs a separate client, because the broker closes the channel after a forbidden query.
        let client = BookingClient(addresses: try BrokerAddresses.find(option: amqpURL), name: "caramelo-chaos-health")
        return try await attempt {
            var health = FinalHealth()
            var deadline = ContinuousClock.now + timeout
            while true {
                let replies = await HealthReplies(asking: client, timeout: min(timeout, .seconds(20)))
                let report = HealthReport(replies, in: .english)
                let before = health.backlog
                health.add(report)
                if health.backlog < before { deadline = .now + timeout }
                guard let finding = health.findings.first, .now < deadline else { return health }
                log.line("Waiting for \(finding.subject): \(finding.problem)")
                try await Task.sleep(for: .seconds(2))
            }
        } finally: {
            await client.close()
        }
    }

    var findings: [Verdict.Finding] {
        problems
            + HealthStep.allCases.compactMap { step in
                guard let (service, messages) = backlogs[step], messages > 0 else { return nil }
                let problem = "the step \(step.rawValue) has a backlog of \(NumberFormat.count(messages, "message"))"
                return Verdict.Finding(kind: "unhealthy", subject: service, problem: problem)
            }
    }

    private var backlog: Int { backlogs.values.reduce(0) { $0 + $1.messages } }

    private mutating func add(_ report: HealthReport) {
        isPermitted = !report.findings.contains { $0.code == "refused" }
        problems = report.findings
            .filter { $0.level == .problem && $0.code != "refused" && $0.service != "assistant" }
            .map { Verdict.Finding(kind: "unhealthy", subject: $0.service ?? "the installation", problem: $0.text) }
        for step in report.steps where step.step != .assistant {
            guard let messages = step.messages else { continue }
            backlogs[step.step] = (step.service, min(messages, backlogs[step.step]?.messages ?? .max))
        }
    }
}
