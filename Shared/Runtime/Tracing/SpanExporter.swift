import CarameloAMQP
import CarameloLocking
import Logging
import Metrics
import ServiceLifecycle

/// Sends finished spans to a collector in the background. If spans arrive faster than the collector accepts them, the
/// excess is dropped and counted.
final class SpanExporter: Service {
    private let collector: Collector
    private let resource: [(String, String)]
    private let logger: Logger
    private let exported = Counter(label: "caramelo.exported.spans")
    private let overflowed = Counter(label: "caramelo.dropped.spans", dimensions: [("why", "full")])
    private let refused = Counter(label: "caramelo.dropped.spans", dimensions: [("why", "refused")])
    private let waiting = Locked<[SpanRecord]>([])
    /// The end of the pause that the collector has requested with `Retry-After`.
    private let pausedUntil = Locked(ContinuousClock.now)
    /// How many consecutive exports have failed.
    private let failures = Locked(0)

    /// The maximum number of waiting spans, which take about 10 MB.
    private static let capacity = 16_384
    private static let maxSpansPerRequest = 1_024
    private static let interval = Duration.milliseconds(500)
    private static let timeout = Duration.seconds(10)
    /// How long shutdown may wait for the collector.
    private static let shutdownTimeout = Duration.seconds(2)

    init(_ collector: Collector, resource: [(String, String)], logger: Logger) {
        self.collector = collector
        self.resource = resource
        self.logger = logger
    }

    /// Queues a finished span; never waits.
    func add(_ span: SpanRecord) {
        let isFull = waiting.withLock { waiting in
            if waiting.count >= Self.capacity { return true }
            waiting.append(span)
            return false
        }
        if isFull { overflowed.increment() }
    }

    /// Sends the queued spans periodically until shutdown, then sends the rest.
    func run() async {
        let job = BackgroundJob(unmonitored: "span export", initialDelay: Self.interval) { await self.export() }
        await cancelWhenGracefulShutdown { await job.run(logger: self.logger) }
        if pausedUntil.withLock({ $0 }) <= .now { _ = await send(within: Self.shutdownTimeout, logsFailure: true) }
    }

    /// Sends the queued spans, and backs off while the collector is unavailable.
    private func export() async -> BackgroundJob.NextRun {
        let earlierFailures = failures.withLock { $0 }
        let hasSucceeded = await send(within: Self.timeout, logsFailure: earlierFailures == 0)
        failures.withLock { $0 = hasSucceeded ? 0 : earlierFailures + 1 }
        let delay = hasSucceeded ? Self.interval : Backoff.delay(earlierFailures + 1)
        let earliest = pausedUntil.withLock { $0 }
        return .after(max(delay, earliest - ContinuousClock.now))
    }

    /// Sends the queued spans until none is left, the collector is unavailable, or `limit` has passed.
    /// - Returns: whether all were sent.
    private func send(within limit: Duration, logsFailure: Bool) async -> Bool {
        let deadline = ContinuousClock.now + limit
        while true {
            let spans = waiting.withLock { Array($0.prefix(Self.maxSpansPerRequest)) }
            if spans.isEmpty { return true }
            let remaining = deadline - .now
            if remaining < .zero { return false }
            switch await collector.post(OTLP.request(spans, resource: resource), within: remaining) {
            case .accepted(let rejected, let message):
                let rejected = min(rejected, spans.count)
                exported.increment(by: spans.count - rejected)
                refused.increment(by: rejected)
                if rejected > 0 || !message.isEmpty {
                    logger.warning(
                        rejected > 0
                            ? "the collector rejects spans" : "the collector accepted all spans with a warning",
                        metadata: ["rejected": "\(rejected)", "message": "\(message.prefix(500))"])
                }
            case .refused(let reason):
                refused.increment(by: spans.count)
                logger.warning("the collector refuses spans", metadata: ["error": "\(reason.prefix(500))"])
            case .unavailable(let error, let pause):
                if let pause { pausedUntil.withLock { $0 = .now + pause } }
                // Only the first failure is logged. The metric `caramelo_dropped_spans_total` counts any resulting
                // loss.
                if logsFailure, !Task.isCancelled {
                    logger.warning("spans can't be sent", metadata: ["error": "\(error)"])
                }
                return false
            }
            // The sent spans are still the first, because spans are removed only here and added only at the end.
            waiting.withLock { $0.removeFirst(spans.count) }
        }
    }
}
