import CarameloSupport
import Testing

@testable import caramelo_bench

@Suite("Benchmark: requests and their outcomes")
struct RequestBatchTests {
    @Test("counts each confirm once")
    func confirms() {
        let batch = RequestBatch(Script(.plain, first: 0, count: 6), rate: nil)
        batch.recordConfirm(2..<3, multiple: false)
        batch.recordConfirm(1..<2, multiple: true)
        batch.recordConfirm(2..<3, multiple: true)
        #expect(batch.counts.confirmed == 3)
        #expect(batch.journal.confirmed.map { $0 > 0 } == [true, true, true, false, false, false])
        batch.recordConfirm(3..<6, multiple: true)
        #expect(batch.counts.confirmed == 6)
    }

    @Test("counts each outcome once")
    func outcomes() {
        let batch = RequestBatch(Script(.plain, first: 10, count: 2), rate: nil)
        for _ in 1...2 { batch.recordOutcome(0, isCorrect: true) }
        batch.recordOutcome(1, isCorrect: false)
        let journal = batch.journal
        #expect(journal.counts.arrived == 2 && journal.duplicates == 1 && journal.rejected == 1)
        let measurement = Measurement(journal)
        #expect(!measurement.isComplete && measurement.sent == 2 && measurement.outcomes == 2)
    }

    @Test("a shop's day is complete only with every reply")
    func answers() {
        let batch = RequestBatch(Script(.day, first: 3, count: 20), rate: nil)
        batch.recordConfirm(19..<20, multiple: true)
        for index in 0..<20 { batch.recordOutcome(index, isCorrect: true) }
        for step in batch.script.steps.dropFirst() { batch.recordReply(step.indices.lowerBound, isCorrect: true) }
        batch.recordReply(1, isCorrect: true)
        #expect(!batch.isFinished && !Measurement(batch.journal).isComplete)
        batch.recordReply(0, isCorrect: true)
        #expect(batch.isFinished && Measurement(batch.journal).isComplete)
        var tally = Tally()
        tally.add(batch.journal)
        #expect(tally == Tally(bookings: 17, cancellations: 1, seats: 16))
    }

    @Test("finds the number of a request in requests and outcomes")
    func numbers() {
        let requests = NumberedRequests(prefix: "bench1")
        #expect(requests.number(in: requests.request(1_234).body) == 1_234)
        let outcome = #"{"event_id":"bench1-5.confirmed","request_id":"bench1-5","destination":"Cali (bench1)"}"#
        #expect(requests.number(in: Array(outcome.utf8)) == 5)
        for other in [
            #"{"request_id": "bench2-5"}"#, #"{"request_id": "bench1-5x"}"#, #"{"a": "bench1-"}"#, #""bench1-5"#,
        ] {
            #expect(requests.number(in: Array(other.utf8)) == nil, "\(other)")
        }
    }

    @Test("a backlog shows the throughput of each tenth")
    func backlog() {
        let batch = RequestBatch(Script(.plain, first: 0, count: 100), rate: nil)
        var journal = batch.journal
        let start = journal.schedule.start
        // The last 50 outcomes arrive at half the rate.
        for index in 0..<100 {
            let milliseconds = index < 50 ? 1_000 + index * 10 : 1_500 + (index - 50) * 20
            journal.arrived[99 - index] = start + UInt64(milliseconds) * 1_000_000
        }
        let backlog = Backlog(journal, startedAt: start, [])
        #expect(backlog.tenths.count == 10 && backlog.isComplete)
        #expect(abs(backlog.tenths[0] - 100) < 1 && abs(backlog.tenths[9] - 50) < 1)
        #expect(abs(backlog.evenness - 0.5) < 0.01)
        #expect(backlog.secondsToFirst == 1 && abs(backlog.seconds - 2.48) < 0.001)
        journal.arrived[5] = 0
        #expect(!Backlog(journal, startedAt: start, []).isComplete)
    }

    @Test("a fault scenario reports the latency of the requests that were due during the fault")
    func faultScenario() {
        let batch = RequestBatch(Script(.plain, first: 0, count: 400), rate: 100)
        var journal = batch.journal
        let start = journal.schedule.start
        for index in 0..<400 {
            let due = journal.schedule.due(index)
            journal.confirmed[index] = due + 2_000_000
            // No outcome arrives from second 1 to 3; then all arrive together.
            journal.arrived[index] = (100..<300).contains(index) ? start + 4_500_000_000 : due + 5_000_000
            journal.counts.arrived += 1
        }
        let result = ScenarioResult(
            .pricingStopped, journal, fault: start + 1_000_000_000...start + 3_000_000_000)
        #expect(result.affected.confirm.count == 200 && abs(result.affected.confirm.max - 2) < 0.01)
        #expect(abs(result.affected.outcome.max - 3_500) < 5)
        #expect(abs(result.affected.slowerThan2Seconds - 0.75) < 0.01 && result.affected.slowerThan30Seconds == 0)
        #expect(abs(result.secondsToCatchUp - 1.5) < 0.001)
        #expect(result.intervals.count == 16)
    }
}
