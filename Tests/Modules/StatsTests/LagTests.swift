import CarameloContract
import CarameloLocking
import CarameloSupport
import Testing

@testable import CarameloStats

@Suite("A report that lags", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct LagTests {
    private let bookings = [32_767, 32_768, 32_769].map { BookingOutcome.sample($0) }

    @Test("is marked until every due outcome and cancellation is counted")
    func marked() async throws {
        let stats = try await StatsHarness()
        _ = try await stats.checkpoint(1, [])
        let lag = LagCheck(stats.projection) {
            RecentOutcomes(first: 32_767, last: 32_769, decided: 3, cancelled: [32_769])
        }
        var marks: [Bool?] = []
        for event in [bookings[0], bookings[2], bookings[1], bookings[2].cancelled(at: .now)] {
            try await stats.count([SampleMessage(event)])
            marks.append(try await lag.report(ReportQuery(), listsPublishers: false).rebuilding)
        }
        #expect(marks == [true, true, true, nil])
    }

    @Test("is recognised with one query a second, and by the last reply while booking-intake does not respond")
    func queries() async throws {
        let stats = try await StatsHarness()
        let none = RecentOutcomes(first: 0, last: 0, decided: 0, cancelled: [])
        let one = RecentOutcomes(first: 1, last: 1, decided: 1, cancelled: [])
        let replies = Locked([nil, one, nil, nil, none])
        let lag = LagCheck(stats.projection) { replies.withLock { $0.removeFirst() } }
        let start = ContinuousClock.now
        var results: [Bool] = []
        for time in [0, 999, 1_000, 2_000, 3_000, 4_000] {
            results.append(try await lag.isLagging(at: start + .milliseconds(time)))
        }
        #expect(results == [false, false, true, true, true, false])
    }
}
