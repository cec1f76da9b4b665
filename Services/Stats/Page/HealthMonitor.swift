import CarameloClient
import CarameloContract
import CarameloHealth
import CarameloLocking

/// Samples the installation's health while the health page has viewers. All viewers share the samples.
final class HealthMonitor: Sendable {
    /// One uninterrupted period of sampling.
    struct Watch: Sendable {
        /// The moment from which the history's times count.
        let start = Timestamp.now
        var history = HealthHistory()
        fileprivate let origin = ContinuousClock.now
        fileprivate var lastView = ContinuousClock.now
    }

    /// The seconds of history that are kept.
    private static let historyLength = 300.0
    /// Sampling stops this long after the last view, which is longer than the refresh interval without JavaScript.
    private static let idleTimeout = Duration.seconds(10)

    /// An older sample is not shown. Samples are skipped while this process is suspended or starved.
    private static let maxSampleAge = Duration.seconds(5)

    private let client: BookingClient
    private let watch = Locked<Watch?>(nil)

    init(_ client: BookingClient) { self.client = client }

    /// Returns the current watch, which has a recent sample. Starts a watch if there is none.
    func view() async throws -> Watch {
        while true {
            let (current, isNew) = watch.withLock { watch in
                var current = watch ?? Watch()
                current.lastView = .now
                defer { watch = current }
                return (current, watch == nil)
            }
            if isNew { Task { await HealthSampler(client, since: current.origin).run(report: record) } }
            if let latest = current.history.latest, .now - current.origin < .seconds(latest.time) + Self.maxSampleAge {
                return current
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    /// - Returns: whether to continue sampling.
    private func record(_ sample: HealthSample) -> Bool {
        watch.withLock { watch in
            if let lastView = watch?.lastView, .now - lastView > Self.idleTimeout { watch = nil }
            watch?.history.add(sample)
            watch?.history.forget(before: sample.time - Self.historyLength)
            return watch != nil
        }
    }
}
