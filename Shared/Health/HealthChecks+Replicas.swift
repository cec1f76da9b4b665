import CarameloContract
import CarameloLanguages

/// The state of each replica, and the findings about replicas that differ from the rest of their service.
extension HealthChecks {
    /// This many losses within a minute are reported, although the replicas have been replaced.
    private static let minCrashes = 3

    /// The service's connected replicas, oldest first.
    func replicas(of reporter: HealthReporter) -> [HealthReport.Replica] {
        let replying = (replies.byService[reporter] ?? []).sorted { $0.uptime > $1.uptime }.map { health in
            let (state, detail) = state(of: health, reporter)
            return HealthReport.Replica(health, uptime: health.replica?.uptime, state, detail: detail)
        }
        return replying + (replies.silent[reporter] ?? []).map { HealthReport.Replica($0, .silent) }
    }

    /// The service's replicas that have ended without announcing a shutdown.
    func lostReplicas(of reporter: HealthReporter) -> [HealthReport.Replica] {
        (replies.lost[reporter] ?? []).map { HealthReport.Replica($0, .lost) }
            + (replies.replaced[reporter] ?? []).map { HealthReport.Replica($0, .replaced) }
    }

    private func state(of health: ServiceHealth, _ reporter: HealthReporter) -> (HealthReport.State, String?) {
        if health.replica?.isStopping == true { return (.stopping, nil) }
        if health.isStarting { return (.starting, health.serverError ?? health.replica?.startupError) }
        if let error = health.serverError { return (.failing, "\(reporter.server(in: formatter.language)): \(error)") }
        if let problem = unexplainedProblem(of: health) ?? health.problems?.first {
            return (.failing, "\(problem.part): \(problem.error)")
        }
        guard let delay = health.replica?.delay.map(formatter.count) else { return (.ok, nil) }
        return (.slow, localized("delays of up to \(delay) ms", "demoras de hasta \(delay) ms"))
    }

    /// The first problem that no missing queue or exchange explains. A part that uses either ends with its name.
    private func unexplainedProblem(of health: ServiceHealth) -> ServiceHealth.Problem? {
        health.problems?.first { problem in !missing.contains { problem.part.hasSuffix(" " + $0) } }
    }

    /// A failing service has a single finding, because the states of its replicas are consequences.
    var replicaFindings: [Finding] {
        HealthReporter.allCases.filter { !isFailing($0.rawValue) }.flatMap { reporter in
            [failing, silent, starting, slow, lost, crashing].compactMap { $0(reporter) }
        }
    }

    /// A subject such as `1 of 3 replicas of stats (stats-7f)`, and the distinct details; nil if no replica matches.
    func describe(_ reporter: HealthReporter, where isMeant: (HealthReport.Replica) -> Bool)
        -> (subject: String, details: String, areAll: Bool)?
    {
        let all = replicas(of: reporter)
        let meant = all.filter(isMeant)
        if meant.isEmpty { return nil }
        let hosts = Set(meant.map { "\($0.host ?? "?"), \($0.version)" }).sorted().joined(separator: "; ")
        let share = localized("\(meant.count) of \(all.count) replicas", "\(meant.count) de \(all.count) réplicas")
        let details = Set(meant.compactMap(\.detail)).sorted().map { ": " + $0 }.joined()
        return ("\(reporter.rawValue), \(share) (\(hosts))", details, meant.count == all.count)
    }

    private func failing(_ reporter: HealthReporter) -> Finding? {
        guard let (subject, details, areAll) = describe(reporter, where: { $0.state == .failing }) else { return nil }
        let hasServerError = replies.started(reporter).contains { $0.serverError != nil }
        // A missing queue or exchange already has a finding.
        if !hasServerError, replies.started(reporter).compactMap(unexplainedProblem).isEmpty { return nil }
        let step = HealthStep.allCases.first { $0.reporter == reporter && self.step($0).state.isProblem }
        let refusal = reporter == .notifier ? mailRefusal : nil
        return Finding(
            level: .problem, code: refusal?.code ?? "not_ready", service: reporter.rawValue,
            text: subject + localized(": not ready", ": sin poder trabajar") + details,
            fix: refusal?.fix ?? advice(for: details) ?? (hasServerError ? comparisonAdvice : readinessAdvice),
            fault: areAll ? step.map(Incident.Kind.stalled) : .replicaFailed(reporter))
    }

    /// An unknown replica is only a note, because a reply can also be lost while a replica stops.
    private func silent(_ reporter: HealthReporter) -> Finding? {
        let known = describe(reporter) { $0.state == .silent }?.subject
        guard known != nil || replies.unanswered.contains(reporter) && replies.byService[reporter] != nil else {
            return nil
        }
        let subject = known ?? reporter.rawValue + localized(", a further replica", ", otra réplica")
        let text = localized(": no reply, frozen or overloaded", ": sin respuesta, por congelamiento o sobrecarga")
        let fix = localized(
            "restart the replica whose `/readyz` does not respond, or wait until the broker disconnects it. "
                + "The messages that it holds wait until then",
            "reinicie la réplica cuyo `/readyz` no responde, o espere a que el broker la desconecte. "
                + "Los mensajes que retiene esperan hasta entonces")
        return Finding(
            level: known == nil ? .note : .problem, code: known == nil ? "replica_silent" : "no_reply",
            service: reporter.rawValue, text: subject + text, fix: fix, fault: .silent(reporter))
    }

    /// This is only a note, because the start of a replica can fail briefly during a rollout.
    private func starting(_ reporter: HealthReporter) -> Finding? {
        let stuck = describe(reporter) {
            $0.state == .starting && ($0.detail != nil || $0.uptime ?? 0 >= ServiceHealth.stallSeconds)
        }
        guard let (subject, details, _) = stuck else { return nil }
        return Finding(
            level: .note, code: "replica_starting", service: reporter.rawValue,
            text: subject + localized(": cannot start", ": sin poder arrancar") + details,
            fix: advice(for: details) ?? comparisonAdvice, fault: .replicaFailed(reporter))
    }

    /// If all replicas find their server slow, the server's state says so instead.
    private func slow(_ reporter: HealthReporter) -> Finding? {
        guard let (subject, details, areAll) = describe(reporter, where: { $0.state == .slow }),
            server(of: reporter).state != .slow
        else { return nil }
        let fix = localized(
            "check the CPU limit, the node, and the network to the servers. Faster replicas get the work first",
            "revise el límite de CPU, el nodo y la red hacia los servidores. Las réplicas más rápidas tienen prioridad")
        return Finding(
            level: .note, code: "replica_slow", service: reporter.rawValue,
            text: subject + localized(": slow", ": con lentitud") + details, fix: fix,
            fault: areAll ? nil : .replicaSlow(reporter))
    }

    /// A required service without any replica has a problem instead.
    private func lost(_ reporter: HealthReporter) -> Finding? {
        let hosts = (replies.lost[reporter] ?? []).map { $0.replica?.host ?? "?" }
        guard !hosts.isEmpty, replies.byService[reporter] != nil || reporter == .assistant else { return nil }
        let (service, names) = (reporter.rawValue, hosts.joined(separator: ", "))
        let text = localized(
            "\(service) has lost \(NumberFormat.count(hosts.count, "replica")) without replacement (\(names))",
            "\(service) perdió \(NumberFormat.count(hosts.count, "réplica")) sin reemplazo (\(names))")
        return Finding(level: .note, code: "replica_lost", service: service, text: text, fix: crashAdvice)
    }

    private func crashing(_ reporter: HealthReporter) -> Finding? {
        guard let count = replies.losses[reporter], count >= Self.minCrashes else { return nil }
        let service = reporter.rawValue
        let text = localized(
            "\(service) has lost \(count) replicas within a minute", "\(service) perdió \(count) réplicas en un minuto")
        return Finding(level: .note, code: "replica_crashes", service: service, text: text, fix: crashAdvice)
    }

    private var crashAdvice: String {
        localized(
            "read the logs of the ended processes, and check the memory limit",
            "lea los registros de los procesos terminados y revise el límite de memoria")
    }
}

extension HealthReport.Replica {
    /// - Parameter uptime: in milliseconds; nil unless the reply is current.
    fileprivate init(_ health: ServiceHealth, uptime: Int? = nil, _ state: HealthReport.State, detail: String? = nil) {
        self.init(
            service: health.service, id: health.replica?.id, host: health.replica?.host, version: health.version,
            uptime: uptime.map { $0 / 1_000 }, state: state, detail: detail)
    }
}
