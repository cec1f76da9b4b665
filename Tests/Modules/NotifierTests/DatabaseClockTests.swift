import CarameloContract
import Testing

@testable import CarameloNotifier

@Suite("The estimate of the database's clock") struct DatabaseClockTests {
    private let clock = DatabaseClock()
    private let origin = ContinuousClock.now

    /// Records a reply, and returns the estimate at its arrival. All times are in seconds.
    private func estimate(afterReading time: Int64, asked: Int, arrival: Int) -> Int64 {
        let end = origin + .seconds(arrival)
        clock.record(Timestamp(milliseconds: time * 1_000), askedAt: origin + .seconds(asked), arrival: end)
        return clock.time(at: end).milliseconds / 1_000
    }

    @Test("is not set back by a delayed reply")
    func delayedReply() {
        #expect(estimate(afterReading: 1_000, asked: 0, arrival: 0) == 1_000)
        #expect(estimate(afterReading: 1_010, asked: 10, arrival: 14) == 1_014)
    }

    @Test("catches up with a faster reply")
    func fasterReply() {
        #expect(estimate(afterReading: 1_000, asked: 0, arrival: 4) == 1_000)
        #expect(estimate(afterReading: 1_010, asked: 10, arrival: 10) == 1_010)
    }

    @Test("follows a failover to a server with another time", arguments: [900, 1_100] as [Int64])
    func otherServer(time: Int64) {
        #expect(estimate(afterReading: 1_000, asked: 0, arrival: 0) == 1_000)
        #expect(estimate(afterReading: time, asked: 10, arrival: 11) == time)
    }
}
