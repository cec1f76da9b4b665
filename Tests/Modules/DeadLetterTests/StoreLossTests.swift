import Testing

@testable import CarameloDeadLetter

@Suite("Detecting a lost store") struct StoreLossTests {
    @Test("a new installation, a reconnection and a compaction are no loss")
    func ordinary() {
        var detector = StoreLossDetector()
        let first = LogGeneration(after: "")
        for generation in [first, first, LogGeneration(after: first.queue)] { detector.record(generation) }
        #expect(detector.warning() == nil)
    }

    @Test("a second first generation is reported for a day")
    func loss() {
        var detector = StoreLossDetector()
        let now = ContinuousClock.now
        for _ in 1...2 { detector.record(LogGeneration(after: ""), at: now) }
        #expect(detector.warning(at: now + .seconds(86_399)) != nil)
        #expect(detector.warning(at: now + .seconds(86_400)) == nil)
    }
}
