import CarameloLocking
import Logging

/// Logs one line when this replica takes over the work of another consumer, with the number of redelivered messages.
///
/// The broker does not announce a takeover, and its redeliveries can span several batches. The line is therefore
/// written when the workers have handled no further redelivery for a second.
final class TakeoverLog: Sendable {
    private struct Takeover {
        var redelivered = 0
        var batchesInProgress = 0
    }

    private static let quietPeriod = Duration.seconds(1)

    private let queue: String
    private let logger: Logger
    private let current = Locked<Takeover?>(nil)
    private let lastActivity = Locked<ContinuousClock.Instant?>(nil)

    init(queue: String, logger: Logger) {
        self.queue = queue
        self.logger = logger
    }

    /// Records a takeover that may come without redeliveries.
    /// - Parameter earliest: the takeover happened after this time. If it has been recorded already, nothing changes.
    func record(after earliest: ContinuousClock.Instant = .now) {
        if lastActivity.withLock({ $0 }).map({ $0 < earliest }) ?? true { update { _ in } }
    }

    /// Records the start of a batch.
    func begin(redelivered: Int) {
        guard redelivered > 0 else { return }
        update {
            $0.redelivered += redelivered
            $0.batchesInProgress += 1
        }
    }

    /// Records the end of a batch.
    func end(redelivered: Int) {
        guard redelivered > 0 else { return }
        update { $0.batchesInProgress -= 1 }
    }

    private func update(_ change: (inout Takeover) -> Void) {
        lastActivity.withLock { $0 = .now }
        let isNew = current.withLock { current in
            var takeover = current ?? Takeover()
            defer { current = takeover }
            change(&takeover)
            return current == nil
        }
        if isNew { Task { await logWhenOver() } }
    }

    private func logWhenOver() async {
        while (try? await Task.sleep(for: Self.quietPeriod / 2)) != nil {
            guard let last = lastActivity.withLock({ $0 }), .now - last >= Self.quietPeriod else { continue }
            let finished = current.withLock { $0?.batchesInProgress == 0 ? $0.take() : nil }
            guard let finished else { continue }
            return logger.info(
                "took over from another consumer",
                metadata: ["queue": "\(queue)", "redelivered": "\(finished.redelivered)"])
        }
    }
}
