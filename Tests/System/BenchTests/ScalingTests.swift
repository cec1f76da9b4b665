import Testing

@testable import caramelo_bench

@Suite("Benchmark: scaling")
struct ScalingTests {
    /// A journal whose schedule starts at 1 s, and whose outcomes arrive at the given seconds.
    private func journal(rate: Double? = nil, arrivals: [Double]) -> RequestBatch.Journal {
        var journal = RequestBatch(Script(.own, first: 0, count: arrivals.count), rate: rate).journal
        journal.schedule.start = 1_000_000_000
        journal.arrived = arrivals.map { UInt64($0 * 1e9) }
        journal.lastArrival = journal.arrived.max() ?? 0
        return journal
    }

    @Test("counts only the waits of commands that were due before the backlog was processed")
    func waits() {
        let result = BacklogWait(
            backlog: journal(arrivals: [1, 2, 3.5]), samples: journal(rate: 1, arrivals: [4, 4, 4, 4, 4]))
        #expect(result.backlogSeconds == 2.5 && result.wait.count == 3)
        #expect(abs(result.wait.p50 - 2_000) < 3 && abs(result.wait.max - 3_000) < 3)
    }
}
