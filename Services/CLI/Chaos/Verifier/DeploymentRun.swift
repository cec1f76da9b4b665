import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloExperiments
import CarameloLocking
import CarameloModel
import Foundation

/// A run against an existing installation. It books its own test destinations, injects no faults, and cancels all its
/// bookings at the end.
package struct DeploymentRun {
    let setup: Verdict.Setup
    let amqpURL: String
    let log: ProgressLog
    /// How long to wait for missing effects at the end.
    let timeout: Duration
    /// An action that runs concurrently with the load.
    let meanwhile: @Sendable (Session) async throws -> Void

    package init(
        setup: Verdict.Setup, amqpURL: String, log: ProgressLog, timeout: Duration,
        meanwhile: @escaping @Sendable (Session) async throws -> Void = { _ in }
    ) {
        (self.setup, self.amqpURL, self.log, self.timeout, self.meanwhile) = (setup, amqpURL, log, timeout, meanwhile)
    }

    package func run() async throws -> Verdict {
        // The prefix is random, because the request ids must differ from the ids of other publishers and of earlier
        // runs.
        let prefix = "\(Contract.testPrefix)\(UInt32.random(in: .min ... .max))"
        let zone = ProcessInfo.processInfo.environment["REPORT_TIME_ZONE"] ?? "America/Bogota"
        let session = try await Session(
            setup, amqpURL: amqpURL, prefix: prefix, zone: zone, timeout: timeout, scope: .repliesOnly)
        log.line("Booking under the name \(prefix)")
        log.line("The installation uses \(session.translator.currency) and \(session.translator.zone.identifier)")
        let result: Result<Verdict, any Error>
        do { result = .success(try await runAndCheck(session)) } catch { result = .failure(error) }
        // The cleanup needs its own task, because the current task may have been cancelled.
        let remaining = await Task { await cancelEverything(session) }.value
        await session.close()
        let verdict = try result.get()
        // Lost bookings cannot be cancelled, but they have already been reported as findings.
        if remaining > 0, verdict.isValid {
            throw TestFailure("\(remaining) bookings of \(prefix) could not be cancelled")
        }
        return verdict
    }

    private func runAndCheck(_ session: Session) async throws -> Verdict {
        let watch = Task { await session.watch(log) }
        defer { watch.cancel() }
        let history = try await session.run { try await meanwhile(session) }
        session.timeline.recordHealed()
        log.line("All commands are sent; waiting for the outcomes")
        if try await waitUntilQuiet(session) {
            session.timeline.recordQuiet()
            log.line("Every request has its outcome; comparing with the expected results")
        }
        let health = try await FinalHealth.wait(at: amqpURL, timeout: timeout, log)
        var verdict = Verdict(setup: setup)
        verdict.setup.requiresFlight = history.rules.requiresFlight == true
        do {
            let checker = try await compare(history, in: session)
            verdict.counts = checker.counts
            verdict.findings = checker.findings
            verdict.recordInferred(checker.oracle.rules, insteadOf: history.rules)
        } catch let error as ClientError where !health.findings.isEmpty && !Task.isCancelled {
            verdict.skip("results", because: "a query failed: \(error)")
        }
        verdict.recordCoverage(of: session, health)
        verdict.recordMeasurements(of: session)
        if history.rules.requiresFlight == false {
            verdict.skip("a seat for every booking", because: "the installation behaves as with REQUIRE_FLIGHT=0")
        }
        return verdict
    }

    private func compare(_ history: History, in session: Session) async throws -> Checker {
        let known = session.destinations
        return try await session.check(history, after: session.inferredOracle(history.rules), log) {
            var observed = try await session.observe()
            observed.destinations = observed.destinations.filter { known.contains($0.key) }
            observed.bookings = try await session.observer.bookings(session.requests())
            observed.add(comments: try await session.observer.comments(on: session.generator.destinationOfChains))
            return observed
        }
    }

    /// Waits until every request has an outcome, the statistics have stopped changing, and no more replies arrive.
    /// Commands may still wait in booking-intake's database, which this run cannot read; ``Session/check`` waits for
    /// their effects.
    /// - Returns: false if the time for repairs has passed, or if outcomes are missing although the installation is
    ///   healthy and has no work left.
    private func waitUntilQuiet(_ session: Session) async throws -> Bool {
        let loadEnd = session.loadEnd.withLock { $0 }
        let end = max(loadEnd + session.repairTime, .now + timeout / 4)
        let filters = session.destinations.map { Observations.Filter($0) }
        var last: [Observations.Filter: ReportStatistics] = [:]
        var lastReplyCount = 0
        while ContinuousClock.now < end {
            let missing = session.missingOutcomes
            // A service may still be recovering from a fault, so errors are ignored.
            let reports = (try? await session.observer.reports(filters)) ?? [:]
            let replyCount = session.load.chains.sent.reduce(0) { $0 + $1.replies.count }
            let isUnchanged = !reports.isEmpty && reports == last && replyCount == lastReplyCount
            if isUnchanged, missing == 0 { return true }
            // With the timeout of the comparison, this outlasts a retry that a restart of the broker has delayed.
            let lastFault = session.healthWatch.lastFault ?? loadEnd
            if isUnchanged, session.healthWatch.isIdle, .now > max(loadEnd, lastFault) + timeout { return false }
            last = reports
            lastReplyCount = replyCount
            try await Task.sleep(for: .seconds(2))
        }
        return false
    }

    /// - Returns: the number of bookings that could not be cancelled.
    private func cancelEverything(_ session: Session) async -> Int {
        session.stopLoad()
        log.line("Cancelling the bookings")
        let remaining = await session.observer.cancel(session.requests(), by: session.client)
        return remaining.intersection(session.requests(onlyAcknowledged: true)).count
    }
}
