import CarameloContract

extension StoreState {
    /// A replay publishes letters to the queues they came from. Snapshots store it as JSON, so property names are
    /// fixed.
    struct Replay: Codable, Sendable {
        let id: String
        let by: String?
        let reason: String?
        let at: Timestamp
        let isCanary: Bool
        /// The most letters per second. 0 means no limit.
        let rate: Int
        /// The replay stops when more letters have failed since it was begun or resumed.
        let maxFailures: Int
        /// The ids of its letters; emptied when it is finished.
        var letters: [LetterID]
        let count: Int
        /// How many letters it has handled: sent, or skipped because they were no longer open.
        var position = 0
        var sent = 0
        var succeeded = 0
        var failed = 0
        var failedBeforeResume = 0
        var state = ReplayState.running
        /// Why it was stopped, and by whom.
        var stopReason: String?
        /// The number of the next step.
        var step = 0
        /// Steps since it was begun or resumed, which decide how many letters a canary sends next.
        var stepsSinceResume = 0
        var lastStepAt = Timestamp.earliest
        /// When it last began, resumed, took a step or got a result.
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

        /// Letters that were sent and have no result yet.
        var outstanding: Int { sent - succeeded - failed }

        /// The step that it may take now. A canary waits for the results of the step before.
        var next: ReplayStep? {
            let waitsForResults = isCanary && outstanding != 0
            let canContinue = state == .running && position < count && !waitsForResults
            return canContinue ? ReplayStep(replay: id, number: step) : nil
        }

        /// How many letters each step of a canary sends; later steps send as many as the last.
        private static let canaryBatchSizes = [1, 2, 5, 20, 100, 500]

        /// How many letters the pace and the rate limit allow now.
        var batchLimit: Int {
            let limit = isCanary ? Self.canaryBatchSizes[min(stepsSinceResume, Self.canaryBatchSizes.count - 1)] : 1_000
            if rate == 0 { return limit }
            if step == 0 { return min(limit, rate) }
            let elapsed = max(0, Timestamp.now.milliseconds - lastStepAt.milliseconds)
            return min(limit, Int(Int64(rate) * min(elapsed, 5_000) / 1_000))
        }

        /// Counts failures, and stops if there are too many.
        mutating func recordFailures(_ letters: Int, _ cause: String) {
            failed += letters
            guard state == .running, failed - failedBeforeResume > maxFailures else { return }
            state = .stopped
            stopReason = "\(letters == 1 ? failed : letters) \(cause)"
        }

        /// Finishes it if nothing is left to send and every letter has a result.
        mutating func finishIfDone() {
            guard state == .running, position == count, outstanding == 0 else { return }
            state = .finished
            letters = []
            lastSent = []
        }

        /// The replay's progress.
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
