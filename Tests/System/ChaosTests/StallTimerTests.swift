import CarameloChecking
import Testing

@Suite("The stall timer")
struct StallTimerTests {
    private let start = ContinuousClock.now

    @Test("lets a step wait beyond the limit while other steps make progress")
    func progress() {
        let timer = StallTimer(.seconds(900), now: start)
        timer.recordProgress(now: start + .seconds(800))
        #expect(!timer.hasExpired(since: start, now: start + .seconds(1699)))
        #expect(timer.hasExpired(since: start, now: start + .seconds(1700)))
    }

    @Test("gives the whole limit to a step that begins after an idle period")
    func lateStep() {
        let timer = StallTimer(.seconds(900), now: start)
        #expect(!timer.hasExpired(since: start + .seconds(1000), now: start + .seconds(1899)))
        #expect(timer.hasExpired(since: start + .seconds(1000), now: start + .seconds(1900)))
    }
}
