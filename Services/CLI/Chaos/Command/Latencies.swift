import CarameloLocking

/// Measures the time from when a request is due until its outcome is seen.
final class Latencies: Sendable {
    private struct State {
        /// When each request was due, in seconds since the start.
        var begun: [String: Double] = [:]
        var samples: [(begun: Double, seconds: Double)] = []
    }

    private let start = ContinuousClock.now
    private let state = Locked(State())

    private var now: Double { (ContinuousClock.now - start) / .seconds(1) }

    /// Records that a request is due now.
    func begin(_ requestID: String) { state.withLock { $0.begun[requestID] = now } }

    /// Records that an outcome has arrived. Only a request's first outcome counts.
    func end(_ requestID: String) {
        state.withLock { state in
            guard let begun = state.begun.removeValue(forKey: requestID) else { return }
            state.samples.append((begun, now - begun))
        }
    }

    /// For each request with an outcome: when it was due, and how many seconds the outcome took.
    var samples: [(begun: Double, seconds: Double)] { state.withLock { $0.samples } }

    /// Nil if there were no outcomes.
    var summary: Verdict.Latency? { Verdict.Latency(of: samples) }
}

extension Verdict.Latency {
    /// Summarises the samples, or returns nil if there are none.
    /// - Parameter samples: when each request was due and how long its outcome took, in seconds.
    init?(of samples: [(begun: Double, seconds: Double)]) {
        guard !samples.isEmpty else { return nil }
        let all = samples.map(\.seconds).sorted()
        let windows = Dictionary(grouping: samples) { Int($0.begun / 10) }.values.map { $0.map(\.seconds).sorted() }
        p50 = all.percentile(0.5)
        p99 = all.percentile(0.99)
        longest = all.percentile(1)
        worstP99 = windows.map { $0.percentile(0.99) }.max() ?? p99
        let ends = samples.map { (begun: $0.begun, at: $0.begun + $0.seconds) }.sorted { $0.at < $1.at }
        var waitingSince = Double.infinity
        for (index, end) in ends.enumerated().reversed() {
            waitingSince = min(waitingSince, end.begun)
            longestSilence = max(longestSilence, end.at - max(waitingSince, index > 0 ? ends[index - 1].at : 0))
        }
    }
}

extension [Double] {
    /// The nearest-rank percentile, for a `share` from 0 to 1.
    /// - Precondition: the array is sorted and not empty.
    func percentile(_ share: Double) -> Double { self[Swift.max(0, Int((share * Double(count)).rounded(.up)) - 1)] }
}
