import CarameloRandom
import Foundation
import Testing

@testable import caramelo_bench

@Suite("Benchmark: latency")
struct LatencyTests {
    /// Computes a percentile from the sorted times.
    private func exact(_ times: [UInt64], _ percentile: Double) -> Double {
        let rank = max(1, Int((Double(times.count) * percentile / 100).rounded(.up)))
        return Double(times.sorted()[rank - 1]) / 1e6
    }

    @Test("percentiles are exact to three digits")
    func percentiles() {
        var random = SystemRandomNumberGenerator()
        // From 0.1 ms to a minute, with each power of ten equally often.
        let times = (0..<20_000).map { _ in UInt64(pow(10, Double.random(in: 5...10.8, using: &random))) }
        let latency = Latency(nanoseconds: times)
        #expect(latency.count == times.count)
        for (found, percentile) in [
            (latency.p50, 50), (latency.p90, 90), (latency.p99, 99), (latency.p999, 99.9), (latency.max, 100),
        ] {
            let wanted = exact(times, percentile)
            // The histogram returns the upper end of a bucket, and times are rounded down to microseconds.
            #expect(abs(found - wanted) <= wanted * 0.002 + 0.001, "p\(percentile): \(found), not \(wanted)")
        }
        let mean = Double(times.reduce(0, +)) / Double(times.count) / 1e6
        #expect(abs(latency.mean - mean) < mean * 0.002)
    }

    @Test("the curve rises to the longest time")
    func curve() {
        let latency = Latency(nanoseconds: (1...10_000).map { UInt64($0) * 100_000 })
        #expect(zip(latency.curve, latency.curve.dropFirst()).allSatisfy { $0.milliseconds <= $1.milliseconds })
        #expect(zip(latency.curve, latency.curve.dropFirst()).allSatisfy { $0.percentile <= $1.percentile })
        #expect(latency.curve.last?.percentile == 100)
        #expect(latency.curve.last?.milliseconds == latency.max)
    }

    @Test("is zero without any times")
    func empty() {
        let latency = Latency(nanoseconds: [])
        #expect(latency.count == 0 && latency.p50 == 0 && latency.mean == 0)
    }

    @Test("all members of a family wait from the family's due time")
    func family() {
        var journal = RequestBatch(Script(.family, first: 0, count: 3), rate: 100).journal
        journal.arrived = Array(repeating: journal.schedule.start + 5_000_000, count: 3)
        #expect(journal.waits(until: journal.arrived) == [5_000_000, 5_000_000, 5_000_000])
    }

    @Test("a stall of 0.5 s at 100 requests per second delays 50 requests")
    func stall() {
        let batch = RequestBatch(Script(.plain, first: 7, count: 100), rate: 100)
        let start = batch.begin().start
        var journal = batch.journal
        for index in 0..<100 {
            let due = journal.schedule.due(index)
            #expect(due == start + UInt64(index) * 10_000_000)
            journal.arrived[index] = max(due + 1_000_000, (200..<700).contains(index * 10) ? start + 700_000_000 : 0)
        }
        let latency = Latency(nanoseconds: journal.waits(until: journal.arrived))
        #expect(abs(latency.max - 500) < 1)
        // The requests due in the stall waited 10, 20, … 500 ms.
        #expect(abs(latency.p90 - 400) < 1)
        #expect(abs(latency.p50 - 1) < 0.1)
    }
}
