import CarameloContract

extension StoreState {
    /// The settings and progress of a replay, which publishes letters to their original queues in batches called steps.
    ///
    /// Snapshots store this type as JSON, so its coding keys must not change.
    struct Replay: Codable, Sendable {
        let id: String
        let by: String?
        let reason: String?
        let at: Timestamp
        /// Whether the replay sends growing batches, and waits for all results before it sends the next batch.
        let isCanary: Bool
        /// The rate limit in letters per second, or 0 for no limit.
        let rate: Int
        /// The number of failures that the replay tolerates after it was started or resumed. One more failure stops it.
        let maxFailures: Int
        /// The ids of the letters to replay. The array is emptied when the replay finishes, to save memory.
        var letters: [LetterID]
        /// The total number of letters to replay.
        let count: Int
        /// The index of the next letter. Earlier letters were sent, or skipped because they were no longer open or were
        /// too large.
        var position = 0
        var sent = 0
        var succeeded = 0
        var failed = 0
        /// The value of `failed` when the replay was last resumed.
        var failedBeforeResume = 0
        var state = ReplayState.running
        /// Why the replay was stopped: the operator who paused it, or its failures.
        var stopReason: String?
        /// The number of the next step.
        var step = 0
        /// The number of steps since the replay was started or resumed, which determines a canary's batch size.
        var stepsSinceResume = 0
        var lastStepAt = Timestamp.earliest
        /// When the replay was last started or resumed, ran a step, or received a result.
        var lastProgressAt: Timestamp
        /// The letters of the last step.
        var lastSent: [LetterID] = []

        private enum CodingKeys: String, CodingKey {
            case id, by
            case reason = "why"
            case at, isCanary, rate
            case maxFailures = "mostFailures"
            case letters, count, position, sent, succeeded, failed
            case failedBeforeResume = "failedBefore"
            case state
            case stopReason = "note"
            case step
            case stepsSinceResume = "pace"
            case lastStepAt
            case lastProgressAt = "lastHeardAt"
            case lastSent
        }

        /// The number of letters that were sent and have no result yet.
        var outstanding: Int { sent - succeeded - failed }

        /// The next step, or `nil` if the replay is not running, has no letters left, or is waiting for results.
        var next: ReplayStep? {
            let waitsForResults = isCanary && outstanding != 0
            let canContinue = state == .running && position < count && !waitsForResults
            return canContinue ? ReplayStep(replay: id, number: step) : nil
        }

        /// The batch sizes of a canary's first steps. Later steps use the last size.
        private static let canaryBatchSizes = [1, 2, 5, 20, 100, 500]

        /// The maximum number of letters that a step may send at this moment, given the batch size and the rate limit.
        var batchLimit: Int {
            let limit = isCanary ? Self.canaryBatchSizes[min(stepsSinceResume, Self.canaryBatchSizes.count - 1)] : 1_000
            if rate == 0 { return limit }
            if step == 0 { return min(limit, rate) }
            let elapsed = max(0, Timestamp.now.milliseconds - lastStepAt.milliseconds)
            return min(limit, Int(Int64(rate) * min(elapsed, 5_000) / 1_000))
        }

        /// Counts failed letters, and stops the replay if ``maxFailures`` is exceeded.
        /// - Parameter cause: the text that follows the number of letters in ``stopReason``.
        mutating func recordFailures(_ letters: Int, _ cause: String) {
            failed += letters
            guard state == .running, failed - failedBeforeResume > maxFailures else { return }
            state = .stopped
            stopReason = "\(letters == 1 ? failed : letters) \(cause)"
        }

        /// Finishes the replay if no letter is left to send and every sent letter has a result.
        mutating func finishIfDone() {
            guard state == .running, position == count, outstanding == 0 else { return }
            state = .finished
            letters = []
            lastSent = []
        }

        /// The replay's progress, as sent to clients.
        var report: ReplayReport {
            var report = ReplayReport(replay: id, at: at)
            report.state = state
            report.note = stopReason
            report.letters = count
            report.position = position
            report.sent = sent
            report.succeeded = succeeded
            report.failed = failed
            report.by = by
            report.why = reason
            return report
        }
    }
}
