import CarameloClient
import CarameloContract
import CarameloLocking

/// Samples the health of an installation every second.
///
/// Unlike a single check, the sampler does not wait for replies. It records them as they arrive, so a frozen replica
/// delays no sample.
package final class HealthSampler: Sendable {
    private let client: BookingClient
    private let start: ContinuousClock.Instant
    private let recent: Locked<RecentReplies>

    /// - Parameter start: the moment from which the samples' times count.
    package init(_ client: BookingClient, since start: ContinuousClock.Instant) {
        self.client = client
        self.start = start
        recent = Locked(RecentReplies(at: (.now - start) / .seconds(1)))
    }

    private var now: Double { (.now - start) / .seconds(1) }

    /// Sends queries and reports samples until the task is cancelled or `report` returns `false`.
    package func run(report: (HealthSample) -> Bool) async {
        await withDiscardingTaskGroup { group in
            defer { group.cancelAll() }
            repeat {
                let sent = now
                for (reporter, query) in recent.withLock({ $0.queries(at: sent) }) {
                    group.addTask { await self.ask(reporter, query, at: sent) }
                }
                // Most replies arrive within this time.
                try? await Task.sleep(for: .milliseconds(500))
                // If this process was suspended, its replies have expired through no fault of the services.
                if now - sent > RecentReplies.timeout { continue }
                if let sample = recent.withLock({ $0.sample(at: now) }), !report(sample) { return }
                // The interval varies, so that the queries of two samplers do not keep alternating.
            } while (try? await Task.sleep(for: .milliseconds(Int.random(in: 450...550)))) != nil
        }
    }

    private func ask(_ reporter: HealthReporter, _ query: HealthQuery, at sent: Double) async {
        let result = await HealthReplies.reply(
            of: reporter, to: query, by: client, timeout: .seconds(RecentReplies.timeout), resends: false)
        recent.withLock { $0.record(result, of: reporter, askedAt: sent, at: now) }
    }
}
