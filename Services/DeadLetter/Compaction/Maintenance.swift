import CarameloContract
import CarameloRuntime
import Logging
import Metrics

/// A periodic job that updates the gauges, restarts stalled replays, and reopens replayed letters that timed out.
actor Maintenance {
    private let log: ReplicatedLog
    private let logger: Logger
    /// How long a replay may make no progress before its outstanding letters are reopened, in milliseconds. The timeout
    /// equals the longest retry delay, so that a letter can't still be waiting in a retry queue.
    private let resultTimeout: Int
    /// All labels that have been exported, so that a gauge can be reset to zero when its letters are resolved.
    private var labels: Set<StoreState.GaugeLabels> = []
    private var lastProgress: [String: LastProgress] = [:]

    init(_ api: LetterAPI) {
        log = api.log
        let service = api.service
        logger = service.logger
        resultTimeout = service.retrySchedule.delays.last?.milliseconds ?? 0
    }

    nonisolated func job(_ broker: BrokerAccess) -> BackgroundJob {
        BackgroundJob("letter maintenance", every: .seconds(5), startsAtOnce: true) { await self.run(broker) }
    }

    private func run(_ broker: BrokerAccess) async {
        guard let (unresolved, replays) = try? log.withState({ ($0.unresolved(), $0.replays) }) else { return }
        labels.formUnion(unresolved.counts.keys)
        for label in labels {
            Gauge(
                label: "caramelo.dead_letters.unresolved",
                dimensions: [("queue", label.queue), ("reason", label.reason)]
            ).record(unresolved.counts[label] ?? 0)
        }
        Gauge(label: "caramelo.dead_letters.oldest_unresolved_seconds").record(unresolved.oldest)
        for (result, count) in [("succeeded", \StoreState.Replay.succeeded), ("failed", \.failed)] {
            Gauge(label: "caramelo.dead_letters.replays", dimensions: [("result", result)])
                .record(replays.reduce(0) { $0 + $1[keyPath: count] })
        }
        lastProgress = replays.filter { $0.outstanding > 0 }.reduce(into: [:]) { found, replay in
            let known = lastProgress[replay.id]
            found[replay.id] =
                known?.progressAt == replay.lastProgressAt ? known : LastProgress(progressAt: replay.lastProgressAt)
        }
        for replay in replays {
            guard let progress = lastProgress[replay.id], .now - progress.since > .milliseconds(resultTimeout) else {
                continue
            }
            await reopen(replay)
        }
        let stepMessages = replays.filter(\.isStalled).compactMap { $0.next?.message() }
        try? await broker.publish(stepMessages)
    }

    /// Reopens a replay's outstanding letters, because their messages may have been deleted together with their queue.
    /// A result that arrives later is still applied.
    private func reopen(_ replay: StoreState.Replay) async {
        let reason = "timed out after \(resultTimeout / 60_000) min; check that the queue exists and has a consumer"
        let step = ReplayStep(replay: replay.id, number: replay.step)
        guard let outcome = try? await log.append(.lost(before: step, reason: reason)), outcome.affected > 0 else {
            return
        }
        logger.warning(
            "replayed letters timed out and are open again",
            metadata: ["replay": "\(replay.id)", "letters": "\(outcome.affected)"])
    }
}

/// A replay's `lastProgressAt`, and when this process first saw that value. `since` uses a monotonic clock, because the
/// wall clock may jump and the machine may sleep.
private struct LastProgress {
    let progressAt: Timestamp
    let since = SuspendingClock.now
}

extension StoreState.Replay {
    /// Whether the replay's next step is allowed, but no step has run for 30 s.
    fileprivate var isStalled: Bool { next != nil && max(lastStepAt, at) < Timestamp.now.advanced(bySeconds: -30) }
}

extension StoreState {
    struct GaugeLabels: Hashable, Sendable {
        let queue: String
        let reason: String
    }

    /// Limits the gauge's cardinality. Further pairs of queue and reason are counted under the label `other`.
    private static let maxPairs = 200

    /// Returns the number of unresolved letters by queue and reason, and the age of the oldest such letter in seconds.
    func unresolved() -> (counts: [GaugeLabels: Int], oldest: Double) {
        var countsByKey: [Int64: Int] = [:]
        let now = Timestamp.now
        var oldest = now
        for index in letters.indices where !letters[index].status.isResolved {
            countsByKey[Int64(letters[index].queue) << 32 | Int64(letters[index].reason), default: 0] += 1
            oldest = min(oldest, letters[index].at)
        }
        var counts: [GaugeLabels: Int] = [:]
        for (key, count) in countsByKey.sorted(by: { $0.value > $1.value }) {
            let labels = GaugeLabels(queue: names[Int32(key >> 32)], reason: names[Int32(truncatingIfNeeded: key)])
            let isFull = counts.count >= Self.maxPairs
            counts[isFull ? GaugeLabels(queue: "other", reason: "other") : labels, default: 0] += count
        }
        return (counts, Double(now.milliseconds - oldest.milliseconds) / 1_000)
    }
}
