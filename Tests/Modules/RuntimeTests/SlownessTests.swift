import Testing

@testable import CarameloRuntime

@Suite("Grading a replica's slowness") struct SlownessTests {
    private var slowness = Slowness()

    /// Records delays in milliseconds, and returns the grade after each.
    @discardableResult
    private mutating func record(_ delays: [Int], times: Int = 1) -> [Int] {
        repeatElement(delays, count: times).joined().map {
            slowness.record(.milliseconds($0))
            return slowness.grade
        }
    }

    @Test("single pauses change nothing")
    mutating func pauses() { #expect(Set(record([2, 9_000, 3, 1, 700], times: 20)) == [0]) }

    @Test("the third slow measurement raises the grade, and five fast measurements lower it")
    mutating func episode() {
        #expect(record([500], times: 4) == [0, 0, 3, 3])
        #expect(slowness.reportedDelay == .milliseconds(500))
        #expect(record([2], times: 6) == [3, 3, 3, 3, 0, 0])
        #expect(slowness.reportedDelay == nil)
    }

    @Test("two delays of seconds in a row are enough")
    mutating func starved() { #expect(record([3_000, 2_000]) == [0, 4]) }

    @Test("a delay near a limit keeps its grade")
    mutating func limit() {
        record([110], times: 3)
        #expect(Set(record([90, 70, 80, 95, 60, 105, 101], times: 20)) == [2])
    }

    @Test("a distant replica is reported only while its delays reach 100 ms")
    mutating func distant() {
        record([55, 55, 55, 300, 300, 300])
        #expect(slowness.reportedDelay == .milliseconds(300))
        record([55], times: 3)
        #expect(slowness.reportedDelay == nil)
    }

    @Test("a grade is compared with other replicas only after five measurements")
    mutating func unmeasured() {
        record([1], times: 4)
        #expect(!slowness.isMeasured)
        record([1])
        #expect(slowness.isMeasured)
    }

    @Test("a replica that is slow again as soon as it works stays behind healthy replicas for two minutes")
    mutating func relapse() {
        record([500, 500, 500, 2, 2, 2, 2, 2, 500, 500, 500, 2, 2, 2, 2])
        #expect(Set(record([2], times: 110)) == [1])
        #expect(record([2], times: 10).last == 0)
    }
}
