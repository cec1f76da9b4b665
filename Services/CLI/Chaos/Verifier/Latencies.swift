import CarameloLocking
import CarameloModel

/// Measures how long each booking waits: from when its request is sent until its outcome is seen.
final class Latencies: Sendable {
    /// The wait of one booking, in seconds since the start.
    struct Sample: Sendable {
        var begun: Double
        var seconds: Double
        /// Whether the booking was confirmed. A rejection needs no price, so it does not show that the system works.
        var isConfirmed = true
        /// Whether the booking was still waiting when the run ended.
        var isUnfinished = false
    }

    private struct State {
        /// When each waiting request was first sent.
        var begun: [String: Double] = [:]
        var ended: Set<String> = []
        var samples: [Sample] = []
    }

    private let timeline: TimelineRecorder
    private let state = Locked(State())

    init(_ timeline: TimelineRecorder) { self.timeline = timeline }

    /// Records that a command is sent now. Only the first command that requests a booking counts.
    func begin(_ command: Command) {
        let now = timeline.now
        state.withLock { state in
            for id in command.requestedBookings where !state.ended.contains(id) {
                state.begun[id] = state.begun[id] ?? now
            }
        }
    }

    /// Records that an outcome has arrived. Only a request's first outcome counts.
    func end(_ requestID: String, isConfirmed: Bool) {
        let now = timeline.now
        state.withLock { state in
            state.ended.insert(requestID)
            guard let begun = state.begun.removeValue(forKey: requestID) else { return }
            state.samples.append(Sample(begun: begun, seconds: now - begun, isConfirmed: isConfirmed))
        }
    }

    /// The waits of all bookings with an outcome.
    /// - Parameter missing: the requests that should have an outcome. If they have none, they have waited until now.
    func samples(missing: Set<String>) -> [Sample] {
        let now = timeline.now
        return state.withLock { state in
            state.samples
                + state.begun.filter { missing.contains($0.key) }.map {
                    Sample(begun: $0.value, seconds: now - $0.value, isUnfinished: true)
                }
        }
    }
}

extension Verdict.Latency {
    /// Summarises the samples, or returns nil if there are none.
    init?(of samples: [Latencies.Sample]) {
        guard !samples.isEmpty else { return nil }
        let all = samples.map(\.seconds).sorted()
        let windows = Dictionary(grouping: samples) { Int($0.begun / 10) }.values.map { $0.map(\.seconds).sorted() }
        p50 = all.percentile(0.5)
        p99 = all.percentile(0.99)
        longest = all.percentile(1)
        worstP99 = windows.map { $0.percentile(0.99) }.max() ?? p99
        let ends = samples.filter(\.isConfirmed).map { (begun: $0.begun, at: $0.begun + $0.seconds) }.sorted {
            $0.at < $1.at
        }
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
