import CarameloClient
import CarameloContract
import CarameloLanguages

/// Evaluates the replicas' replies to the health query. This file determines the states of steps and servers, and the
/// extensions produce the findings.
struct HealthChecks {
    typealias Finding = HealthReport.Finding

    let replies: HealthReplies
    let formatter: LocalizedFormatter
    /// The queues, by name.
    let queues: [String: ServiceHealth.Queue]
    /// The names of the exchanges and queues that a service has found missing.
    let missing: Set<String>

    init(_ replies: HealthReplies, in language: Language) {
        self.replies = replies.withoutAddressFailures
        formatter = LocalizedFormatter(language: language)
        queues = replies.queues
        missing = Set(replies.byService.values.joined().flatMap { $0.missing ?? [] })
    }

    func step(_ step: HealthStep) -> HealthReport.Step {
        let names = step.queues
        let counts = names.map { missing.contains($0) ? 0 : queues[$0]?.consumers }
        // One queue without a consumer stops the step, even if the other queues' counts are unknown.
        let isMinimumKnown = counts.contains(0) || !counts.contains(nil)
        let consumers = isMinimumKnown ? counts.compactMap(\.self).min() : nil
        let messages = messages(in: names)
        let isStuck = isFailing(step.service) || isUnready(step) || stalls.contains { names.contains($0.queue) }
        let state: HealthReport.State =
            switch consumers {
            case nil: .unknown
            case 0: step.isOptional || step == .mails && doMailsWait ? .off : .stopped
            default: isStuck ? .failing : (messages ?? 0) > 0 ? .busy : .ok
            }
        return HealthReport.Step(
            step: step, service: step.service, state: state, consumers: consumers, messages: messages)
    }

    /// The state of a service's server, which is the best state that any replica reports; but see ``mailServers``.
    func server(of reporter: HealthReporter) -> HealthReport.Server {
        let views =
            reporter == .notifier ? mailServers : replies.byService[reporter]?.compactMap(\.dependencies.first) ?? []
        let working = views.filter { $0.problem == nil }
        let best = working.first { $0.isSlow != true } ?? working.first ?? views.first
        let usable: HealthReport.State = reporter == .notifier && doMailsWait ? .off : .ok
        let state = best.map { $0.problem != nil ? .failing : $0.isSlow == true ? .slow : usable } ?? .unknown
        return HealthReport.Server(
            name: reporter.server(in: formatter.language), service: reporter.rawValue, state: state,
            detail: best?.error ?? best?.note)
    }

    /// Whether no replica of a service can use its server, or none replies.
    func isFailing(_ service: String) -> Bool {
        guard let reporter = HealthReporter(rawValue: service) else { return false }
        return reporter.hasServer && server(of: reporter).state == .failing || isUnresponsive(reporter)
    }

    /// Whether every replica has a problem that concerns one of the step's queues, or its whole service.
    private func isUnready(_ step: HealthStep) -> Bool {
        let replicas = step.reporter.map(replies.started) ?? []
        return !replicas.isEmpty
            && replicas.allSatisfy {
                $0.problems?.contains { step.queues.contains($0.part) || queues[$0.part] == nil } == true
            }
    }

    /// Whether a service should have replied, but has not.
    func isUnresponsive(_ reporter: HealthReporter) -> Bool {
        guard replies.byService[reporter] == nil, !replies.awaited.contains(reporter),
            !missing.contains(QueueName.health(of: reporter))
        else { return false }
        if reporter.hasServer || replies.silent[reporter] != nil { return true }
        guard case .noAnswer = replies.failures[reporter] else { return false }
        return replies.isListening(reporter)
    }

    /// The total number of ready messages in these queues; nil unless the counts of all queues are known.
    func messages(in names: [String]) -> Int? {
        let counts = names.compactMap { queues[$0]?.messages }
        return names.isEmpty || counts.count < names.count ? nil : counts.reduce(0, +)
    }

    var quarantines: [String] { queues.keys.filter { $0.hasSuffix(QueueName.quarantine(of: "")) }.sorted() }
    var retryQueues: [String] { queues.keys.filter { $0.hasPrefix("retry.") }.sorted() }

    /// The existing queues that a running service always consumes. Health queues and quarantines are excluded.
    func workQueues(of service: String) -> [String] {
        let others = Set(quarantines + HealthReporter.allCases.map(QueueName.health))
        let ofSteps = HealthStep.allCases.flatMap(\.queues)
        let all = Set(ofSteps + queues.keys).subtracting(others).subtracting(missing)
        return all.filter { HealthStep.service(consuming: $0) == service }.sorted()
    }

    func localized(_ english: String, _ spanish: String) -> String {
        LocalizedText(english, spanish)(in: formatter.language)
    }
}
