import CarameloHarness
import CarameloVerifier
import Foundation

/// Samples of `bookings health` during a run, each with the progress that the probe had seen at that time. They show
/// whether the health check reports stalls correctly.
struct HealthSamples: Sendable {
    struct Sample: Sendable {
        /// The seconds since the start of the run.
        let time: Double
        let work: WorkDone
        /// The reported problems; nil if the system was healthy.
        let alarm: String?
    }

    private static let interval = Duration.seconds(3)
    /// The maximum number of seconds for which the health check may report no problem while work is stalled.
    private static let maxGreenSeconds = 30.0
    /// The maximum number of seconds between samples that are compared. After a longer gap, the whole machine may have
    /// been suspended.
    private static let maxGapSeconds = 10.0

    var samples: [Sample] = []

    /// Takes samples until the task is cancelled.
    /// - Parameter hasFaults: whether the run has faults. Without faults every service replies eventually, so the
    ///   command gets a long timeout.
    static func record(_ testbed: Testbed, _ session: Session, hasFaults: Bool) async throws -> HealthSamples {
        var recorded = HealthSamples()
        while (try? await Task.sleep(for: interval)) != nil {
            let work = session.workDone
            let done = try await run(
                TestEnvironment.binaries + "/bookings", ["health"] + (hasFaults ? [] : ["--timeout", "120"]),
                environment: testbed.environment)
            guard [0, 1, 69].contains(done.status) else {
                throw TestFailure("bookings health ended with status \(done.status): \(done.errors)")
            }
            let problems = done.output.split(separator: "\n").filter { $0.hasPrefix("problem:") }
            let alarm = done.status == 0 ? nil : problems.joined(separator: "; ") + done.errors
            recorded.samples.append(Sample(time: session.timeline.now, work: work, alarm: alarm))
        }
        return recorded
    }

    /// A finding for each kind of work that was stalled for too long while the health check reported no problem.
    var missedStalls: [Verdict.Finding] {
        WorkDone.Kind.allCases.compactMap { kind in
            guard var lastProgress = samples.first else { return nil }
            var greenSince = lastProgress.time
            for (previous, sample) in zip(samples, samples.dropFirst()) {
                let hasProgress = !sample.work.unchanged(since: previous.work).contains(kind)
                if hasProgress { lastProgress = sample }
                let isGreen = previous.alarm == nil && sample.alarm == nil
                if hasProgress || !isGreen || sample.time - previous.time > Self.maxGapSeconds {
                    greenSince = sample.time
                }
                if sample.time - greenSince > Self.maxGreenSeconds,
                    sample.work.stalled(since: lastProgress.work).contains(kind)
                {
                    let period = "from \(TimeFormat.clock(greenSince)) to \(TimeFormat.clock(sample.time))"
                    return finding("was green \(period), while \(kind) made no progress")
                }
            }
            return nil
        }
    }

    /// A finding for each alarm that was raised while all work made progress. Only for runs without faults.
    var falseAlarms: [Verdict.Finding] {
        zip(samples, samples.dropFirst()).compactMap { previous, sample in
            guard let alarm = sample.alarm, sample.time - previous.time <= Self.maxGapSeconds,
                sample.work.unchanged(since: previous.work).isEmpty
            else { return nil }
            return finding("raised an alarm at \(TimeFormat.clock(sample.time)) without a fault: \(alarm)")
        }
    }

    private func finding(_ problem: String) -> Verdict.Finding {
        Verdict.Finding(kind: "misreported", subject: "health", problem: problem)
    }
}
