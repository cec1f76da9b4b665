import CarameloContract
import CarameloRuntime
import CarameloTime
import Logging
import Metrics

/// The handlers that count events and reconcile the statistics with PostgreSQL.
struct Counting: Sendable {
    let projection: Projection
    let clock: LocalClock
    let currency: InstallationCurrency
    let periods: ReconciliationPeriods
    let logger: Logger

    /// The subscription for events. Batches are large, because a batch of 200 cuts Redis's time per event to a
    /// third.
    var events: Subscription {
        Subscription(
            batches: QueueName.statsSettled, reading: { try DeltaSet($0, clock) }, batchLimit: 512, workers: 1,
            rest: .milliseconds(50), thread: .executor(projection.thread), handle: count)
    }

    /// Counts outcomes and candies, which is step 4 in processing a booking. A batch of events is atomic.
    private func count(_ batch: [ReceivedEvent<DeltaSet>]) async throws -> [Disposition] {
        let skippedCount = try await projection.apply(batch.map(\.message))
        if skippedCount > 0 {
            // If the database has the currency of these events, its next checkpoint causes a rebuild that counts them.
            logger.warning(
                "events are not counted, because the statistics are in another currency",
                metadata: ["events": "\(skippedCount)"])
        }
        return batch.map { _ in .done() }
    }

    /// The subscription for checkpoints. They are handled one at a time, which usually keeps them in order.
    var checkpoints: Subscription {
        let handlers = [
            Handler(\.figuresSettled, handleSettled),
            Handler(\.figuresCheckpoint) { try await reconcile($0, isFirstDelivery: false) },
        ]
        return Subscription(QueueName.statsCheckpoints, handlers: handlers, batchLimit: 1)
    }

    /// Handles `figures.settled`. Only this checkpoint, which comes directly from booking-intake, reliably names the
    /// currency: a waiting checkpoint that candy-accounting 0.5 has forwarded lacks that field.
    private func handleSettled(_ checkpoint: Received<FiguresCheckpoint>) async throws -> Disposition {
        currency.record(checkpoint.message.currency)
        return try await reconcile(checkpoint, isFirstDelivery: !checkpoint.delivery.isRepeat)
    }

    /// Reconciles Redis with a checkpoint of PostgreSQL (`figures.settled` or `figures.checkpoint`), and asks
    /// booking-intake to replay any missing bookings.
    private func reconcile(_ checkpoint: Received<FiguresCheckpoint>, isFirstDelivery: Bool) async throws -> Disposition
    {
        let result = try await projection.reconcile(
            checkpoint.message, isFirstDelivery: isFirstDelivery, periods: periods)
        Gauge(label: "caramelo.missing_parts").record(result.missingParts)
        Gauge(label: "caramelo.database.went_back.seconds").record(result.lostAt / 1000)
        guard let (rebuild, reason) = result.rebuild else { return .done() }
        logger.warning(
            "figures are being rebuilt", metadata: ["reason": "\(reason)", "parts": "\(rebuild.first)…\(rebuild.last)"])
        return .done([.between(services: RoutingKey.figuresReplay, rebuild, causedBy: checkpoint.delivery)])
    }
}
