import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// Measures how long one publisher's commands wait while booking-intake processes another publisher's backlog of the
/// same kind.
struct BacklogWait: Codable, Sendable {
    static let defaultBacklog = 50_000
    /// The replicas of booking-intake, as many as the Helm chart starts by default.
    static let replicas = 2
    /// The commands per second that the delayed publisher sends.
    static let rate = 5

    let kind: LoadKind
    let backlog: Int
    /// The time from the first outcome of the backlog to the last.
    let backlogSeconds: Double
    /// The waits of the commands that were due before the last outcome of the backlog.
    let wait: Latency
    let isComplete: Bool

    /// Queues the backlog while booking-intake is stopped. Between the first and the last outcome of the backlog, the
    /// other publisher sends commands at a steady rate.
    static func measure(
        _ kind: LoadKind, backlog count: Int, of busy: Session, delaying other: Session, _ testbed: Testbed
    ) async throws -> BacklogWait {
        busy.log.line("Waits behind another publisher's backlog of \(NumberFormat.count(count)): \(kind)")
        let backlog = try await busy.newBatch(kind, rate: nil, count: count)
        // Enough commands to outlast a backlog that shrinks by only 250 commands per second.
        let samples = try await other.newBatch(kind, rate: Double(rate), count: max(rate, count / 250 * rate))
        await testbed.end(ScalingRun.service)
        try await busy.publish(backlog)
        for _ in 0..<replicas { try testbed.system.start(ScalingRun.service) }
        try await eventually("the first outcome of the backlog") { backlog.counts.arrived > 0 }
        let sending = Task { try await other.publish(samples) }
        defer { sending.cancel() }
        try await busy.waitForOutcomes(of: backlog)
        samples.abandonSchedule()
        try await other.waitForOutcomes(of: samples, sending)
        let result = BacklogWait(backlog: backlog.journal, samples: samples.journal)
        busy.log.line("  p50 \(result.wait.p50.milliseconds), max \(result.wait.max.milliseconds)")
        return result
    }

    init(backlog journal: RequestBatch.Journal, samples: RequestBatch.Journal) {
        kind = journal.script.kind
        backlog = journal.script.count
        let first = journal.arrived.filter { $0 > 0 }.min() ?? journal.lastArrival
        backlogSeconds = Double(journal.lastArrival - first) / 1e9
        let due = samples.arrived.indices.count { samples.schedule.due($0) <= journal.lastArrival }
        // A very small backlog may be gone before the first command is due.
        wait = Latency(nanoseconds: samples.waits(until: samples.arrived, of: 0..<max(due, 1)))
        isComplete = [journal, samples].allSatisfy { Measurement($0).isComplete }
    }
}
