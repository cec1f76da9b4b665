import CarameloHarness
import CarameloVerifier

/// Injects faults according to a schedule that is determined by the seed, and repairs them.
struct Nemesis: Sendable {
    let testbed: Testbed
    let faults: Set<Fault>
    let seed: UInt64
    let session: Session
    let areRare: Bool
    let log: ProgressLog

    private var timeline: TimelineRecorder { session.timeline }

    private static let killsOfServers: Set<Fault> = [.rabbitmqKilled, .postgresKilled, .postgresFailover, .redisKilled]

    /// Injects faults for a time, then repairs everything.
    /// - Throws: ``TestFailure`` if a server or service does not become ready again.
    func run(for duration: Duration) async throws -> NemesisTally {
        let begin = ContinuousClock.now
        let end = begin + duration
        let replicas = await testbed.supervisor.replicas.count / TestSystem.services.count
        let schedule = Schedule(
            faults: faults, seed: seed, seconds: duration / .seconds(1), replicas: replicas,
            hasCluster: testbed.cluster != nil, areRare: areRare)
        async let gaps: [Verdict.Gap] =
            faults.contains(.gaps)
            ? Gaps(testbed: testbed, seed: seed, timeline: timeline, destination: session.generator.destinations[0])
                .run(
                    until: end) : []
        var tally = await withTaskGroup { group in
            for lane in schedule.lanes { group.addTask { await inject(lane, from: begin, until: end) } }
            return await group.reduce(into: NemesisTally()) { $0.add($1) }
        }
        tally.gaps = await gaps
        try Task.checkCancellation()
        try await testbed.repair(faults, deletedQueues: schedule.deletedQueues, log)
        timeline.recordHealed()
        await tally.add(testbed.supervisor)
        return tally
    }

    private func inject(
        _ lane: [Schedule.Step], from begin: ContinuousClock.Instant, until end: ContinuousClock.Instant
    ) async -> NemesisTally {
        var tally = NemesisTally()
        for step in lane {
            guard (try? await testbed.pause(until: begin + .seconds(step.begins))) != nil, ContinuousClock.now < end
            else { break }
            let start = timeline.now
            do {
                if step.fault.lane == .operations {
                    tally.stalls += try await operate(step)
                } else {
                    try await testbed.inject(step, until: end)
                }
                if Self.killsOfServers.contains(step.fault) { tally.kills += 1 }
                if step.fault == .powerCut { tally.kills += testbed.cluster == nil ? 3 : 1 }
            } catch {
                tally.failures.append("\(step.fault.rawValue) of \(step.target): \(error)")
            }
            timeline.record(step.fault.rawValue, of: "\(step.target)", since: start)
        }
        return tally
    }

    /// Performs a routine operation. If the run has only routine operations, the operation lasts until bookings and
    /// other commands have made progress.
    /// - Returns: a finding for each kind of work that made no progress.
    private func operate(_ step: Schedule.Step) async throws -> [Verdict.Finding] {
        let hasOnlyRoutineFaults = faults.isSubset(of: Fault.routine)
        if step.fault == .rowLocked {
            return try await RowLock(
                testbed: testbed, session: session, step: step, hasOnlyRoutineFaults: hasOnlyRoutineFaults
            ).run()
        }
        var stalled: [WorkDone.Kind] = []
        try await testbed.operate(step, mayRestart: !faults.contains { $0.lane == .servers }) {
            try await testbed.pause(until: .now + .seconds(step.length))
            if hasOnlyRoutineFaults { stalled = try await session.waitForProgress() }
        }
        return stalled.map {
            .init(
                kind: "stalled", subject: "\($0)", problem: "no progress during \(step.fault.rawValue): \(step.target)")
        }
    }
}

/// A summary of what the nemesis did, and of how processes ended.
struct NemesisTally: Sendable {
    /// The number of processes killed with SIGKILL: servers, and services including the kills at crash points.
    var kills = 0
    /// All gaps, with their number of kills.
    var gaps: [Verdict.Gap] = []
    /// The services that exited for no known reason, with the last lines of their logs.
    var unexpectedExits: [String] = []
    /// The unexpected exits that were caused by a signal.
    var crashes: [String] = []
    /// The replaced replicas, in a run that replaces them.
    var handovers: [Verdict.Handover] = []
    /// Faults that could not be injected or repaired, with the reason.
    var failures: [String] = []
    /// Work that made no progress during a routine operation.
    var stalls: [Verdict.Finding] = []

    /// Adds the kills and exits that the supervisor has recorded. ``gaps`` must be complete.
    mutating func add(_ supervisor: Supervisor) async {
        let selfKills = await supervisor.selfKills
        let hits = gaps.reduce(0) { $0 + $1.hits }
        kills += await supervisor.kills + selfKills
        unexpectedExits = await supervisor.unexpectedExits
        crashes = await supervisor.crashes
        if selfKills > hits {
            unexpectedExits.append("\(selfKills - hits) services were killed with SIGKILL, but not by this run")
        }
    }

    fileprivate mutating func add(_ other: NemesisTally) {
        kills += other.kills
        failures += other.failures
        stalls += other.stalls
    }
}
