import CarameloChecking
import CarameloContract
import CarameloHarness
import CarameloLanguages
import CarameloLocking
import CarameloModel
import CarameloVerifier
import Foundation

/// A run that starts its own servers and services, and can therefore inject faults.
struct PrivateRun {
    let setup: Verdict.Setup
    let faults: Set<Fault>
    /// If enabled, the run replaces replicas instead of injecting faults.
    let rollout: Rollout
    /// Executables that run instead of the services, by service.
    let binaries: [String: String]
    let log: ProgressLog
    /// How long to wait for missing effects at the end.
    let timeout: Duration
    /// Whether to use only the checks that are possible against an existing installation.
    let isFromOutside: Bool

    /// The longest time without progress, after which the missing effects count as lost.
    private static let stallTimeout = Duration.seconds(300)
    /// The maximum number of times that the probe may receive one event while another listener refuses it.
    private static let maxCopies = 10

    func run() async throws -> Verdict {
        guard !TestEnvironment.serversScript.isEmpty else {
            throw TestFailure("start this program with ./dev chaos")
        }
        log.line("Starting servers and \(setup.replicas) of every service")
        // Proxies use a lot of processor time, so only the routes that network faults need get a proxy.
        let routes = Set(faults.flatMap(\.routes))
        let testbed = try await Testbed(
            name: "chaos", replicas: setup.replicas, binaries: binaries, routes: routes,
            hasPowerCuts: faults.contains(.powerCut), hasCluster: setup.cluster,
            hasStandby: !faults.isDisjoint(with: [.postgresFailover, .standbyAbsent]),
            usesOrdinaryLogin: faults.contains(.postgresScarce),
            requiresFlight: setup.requiresFlight)
        return try await attempt {
            guard isFromOutside else { return try await run(on: testbed) }
            var setup = setup
            setup.deployment = withoutCredentials(testbed.amqpURL)
            return try await DeploymentRun(setup: setup, amqpURL: testbed.amqpURL, log: log, timeout: timeout) {
                _ = try await injectFaults(testbed, $0)
            }.run()
        } finally: {
            await testbed.stop()
        }
    }

    private func run(on testbed: Testbed) async throws -> Verdict {
        let zone = testbed.environment["REPORT_TIME_ZONE"] ?? "America/Bogota"
        let scope: ChainMaker.Scope = rollout.isEnabled ? .repliesOnly : .everything
        let session = try await Session(
            setup, amqpURL: testbed.amqpURL, prefix: "c\(setup.seed)", zone: zone, timeout: timeout, scope: scope,
            changesTariff: rollout.from == nil)
        let stored = StoredBookings(testbed.databaseURL, session.translator)
        let watch = Task { await session.watch(log) { await testbed.backlog().map(Session.backlog) } }
        defer { watch.cancel() }
        let letters = DeadLetterLoad(session.client)
        let tally = Locked(NemesisTally())
        let holdings = Task { setup.soak ? await testbed.recordResourceUsage() : [] }
        defer { holdings.cancel() }
        let health = Task {
            // A replica that is being replaced may leave a health query unanswered.
            if rollout.isEnabled { return HealthSamples() }
            return try await HealthSamples.record(testbed, session, hasFaults: !faults.isEmpty)
        }
        defer { health.cancel() }
        let history = try await session.run {
            let work = Task { await letters.run(every: .seconds(setup.soak ? 10 : 0.2)) }
            defer { work.cancel() }
            let done = try await injectFaults(testbed, session)
            holdings.cancel()
            tally.withLock { $0 = done }
            for failure in done.failures { log.line("A fault could not be injected: \(failure)") }
            for end in done.unexpectedExits { log.line("Exited unexpectedly: \(end)") }
            log.line("All faults are repaired; waiting until all work is done")
        }
        if try await waitUntilQuiet(testbed, session, stored) {
            session.timeline.recordQuiet()
            log.line("All work is done; comparing with the expected results")
        } else {
            log.line("No progress for \(Self.stallTimeout); comparing anyway")
        }
        health.cancel()
        let samples = try await health.value
        log.line(
            "Health raised an alarm in \(samples.samples.count { $0.alarm != nil }) of \(samples.samples.count) samples"
        )
        let finalHealth = try await FinalHealth.wait(at: testbed.amqpURL, timeout: timeout, log)
        let lost = try await letters.check()
        let deletions = session.timeline.timeline.faults.filter { $0.fault == Fault.queueDeleted.rawValue }
        let settings = ProcessInfo.processInfo.environment.merging(testbed.environment) { $1 }
        let oracle = session.configuredOracle(history.rules, settings)
        let checker = try await session.check(history, after: oracle, deleted: Set(deletions.map(\.target)), log) {
            try await observe(testbed, session, stored)
        }
        await session.close()
        await stored.close()
        var verdict = Verdict(setup: setup)
        (verdict.counts, verdict.findings) = (checker.counts, checker.findings)
        verdict.counts.lettersShown = await letters.listed.count
        verdict.counts.lettersDiscarded = await letters.discards.values.reduce(0, +)
        verdict.findings += lost.map { .init(kind: $0.kind.rawValue, subject: $0.subject, problem: $0.problem) }
        verdict.counts.lost += lost.count
        let done = tally.withLock { $0 }
        verdict.counts.kills = done.kills
        verdict.gaps = done.gaps
        verdict.handovers = done.handovers
        // In a rollout every unexpected exit is a finding. In other runs only crashes are, because a fault can make a
        // service exit.
        let exits = rollout.isEnabled ? done.unexpectedExits : done.crashes
        verdict.findings += exits.map { .init(kind: "unexpected", subject: "a service", problem: $0) }
        verdict.counts.unexpected += exits.count
        // Causes are listed before their effects, because only the first findings are printed.
        let misreported = samples.missedStalls + (faults.isEmpty ? samples.falseAlarms : [])
        verdict.findings.insert(contentsOf: checkOperations(done, session) + misreported, at: 0)
        let rebuilds = RebuildCheck.findings(
            inLog: try await testbed.supervisor.log(of: "stats"),
            after: session.timeline.timeline.faults.compactMap { Fault(rawValue: $0.fault) })
        verdict.findings += rebuilds
        verdict.counts.unexpected += rebuilds.count
        verdict.recordCoverage(of: session, finalHealth)
        verdict.holdings = await holdings.value
        verdict.recordMeasurements(of: session)
        return verdict
    }

    /// Checks a run that had only routine operations. Other runs are exempt, because their faults interrupt the
    /// operations and cause duplicate events.
    private func checkOperations(_ done: NemesisTally, _ session: Session) -> [Verdict.Finding] {
        guard !faults.isEmpty, faults.isSubset(of: Fault.routine) else { return [] }
        var findings =
            done.stalls + done.failures.map { .init(kind: "unexpected", subject: "an operation", problem: $0) }
        if let (id, event) = session.probe.seen.events.max(by: { $0.value.copies < $1.value.copies }) {
            log.line("No event was published more than \(NumberFormat.count(event.copies, "time"))")
            if event.copies > Self.maxCopies {
                findings.append(.init(kind: "duplicated", subject: id, problem: "was published \(event.copies) times"))
            }
        }
        return findings
    }

    /// Replaces replicas or injects faults, and returns when everything is repaired.
    private func injectFaults(_ testbed: Testbed, _ session: Session) async throws -> NemesisTally {
        if let signal = rollout.signal {
            let done = try await rollout.run(by: signal, on: testbed, session.timeline)
            guard session.load.stopGenerating() else {
                throw TestFailure("the load ended before all replicas were replaced: raise --seconds")
            }
            return done
        }
        guard faults.isEmpty else {
            let nemesis = Nemesis(
                testbed: testbed, faults: faults, seed: setup.seed, session: session, areRare: setup.soak, log: log)
            return try await nemesis.run(for: .seconds(setup.seconds))
        }
        try await Task.sleep(for: .seconds(setup.seconds))
        session.timeline.recordHealed()
        return NemesisTally()
    }

    /// Waits until no work is left in four consecutive checks. One check is not enough, because the broker updates its
    /// counts only periodically.
    /// - Returns: false if there was no progress for too long.
    private func waitUntilQuiet(_ testbed: Testbed, _ session: Session, _ stored: StoredBookings) async throws -> Bool {
        var end = ContinuousClock.now + Self.stallTimeout
        var idleChecks = 0
        var minRemaining = Int.max
        var last: ReportStatistics?
        while ContinuousClock.now < end {
            do {
                let report = try await session.observer.report()
                let statistics = session.translator.statistics(report)
                let waiting = await testbed.backlog().map { Session.backlog($0).values.reduce(0, +) } ?? .max
                let remaining = waiting == .max ? waiting : waiting + (try await stored.pending())
                // A rebuild keeps refilling the queue of stats, so its progress shows only in the statistics.
                let hasRebuiltMore = report.rebuilding == true && statistics != last
                if remaining < minRemaining || hasRebuiltMore { end = .now + Self.stallTimeout }
                minRemaining = min(minRemaining, remaining)
                let isIdle = remaining == 0 && report.rebuilding != true && statistics == last
                idleChecks = isIdle ? idleChecks + 1 : 0
                last = statistics
            } catch {
                idleChecks = 0
            }
            session.deadline.withLock { [end] in $0 = end + timeout }
            if idleChecks == 4 { return true }
            try await Task.sleep(for: .seconds(1))
        }
        return false
    }

    private func observe(_ testbed: Testbed, _ session: Session, _ stored: StoredBookings) async throws -> Observations
    {
        let today = session.translator.day(of: .now)
        let yesterday = session.translator.day(of: .now.advanced(bySeconds: -86_400))
        let filters: [Observations.Filter] =
            [.init(), .init(days: today...today), .init(days: yesterday...yesterday)]
            + session.generator.destinations.map { .init($0, days: yesterday...today) }
            + Publishers.names.map { .init(publisher: $0) }
        var observed = try await session.observe(filters)
        observed.bookings = try await stored.all()
        // The command must have the version of the running service, because their messages may have changed.
        let program = rollout.binary(of: "dead-letter", after: rollout.rounds)
        observed.deadLetters = try await testbed.system.deadLetters(by: program).map(Observations.DeadLetter.init)
        return observed
    }
}
