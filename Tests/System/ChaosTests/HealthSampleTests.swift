import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: health checks compared with progress")
struct HealthSampleTests {
    /// A minute of samples. Bookings always make progress.
    private func run(
        every step: Int = 3, commandsStopAt stop: Int = 60, loadEndsAt end: Int = 60, alarms: Range<Int> = 0..<0
    ) -> HealthSamples {
        HealthSamples(
            samples: stride(from: 0, through: 60, by: step).map { time in
                let work = WorkDone(
                    sent: 50 * min(time, end), completed: [.bookings: time, .commands: min(time, stop)])
                return .init(time: Double(time), work: work, alarm: alarms.contains(time) ? "a problem" : nil)
            })
    }

    @Test("finds a stall of one kind of work that health misses, or stops reporting")
    func missed() {
        #expect(
            run(commandsStopAt: 9).missedStalls.map(\.problem) == [
                "was green from 0:09 to 0:42, while commands made no progress"
            ])
        #expect(run(commandsStopAt: 9, loadEndsAt: 12, alarms: 15..<20).missedStalls.count == 1)
    }

    @Test("accepts progress, an alarm within 30 s, an idle system and a suspended machine")
    func accepted() {
        #expect(run().missedStalls.isEmpty)
        #expect(run(commandsStopAt: 9, alarms: 40..<61).missedStalls.isEmpty)
        #expect(run(commandsStopAt: 9, loadEndsAt: 9).missedStalls.isEmpty)
        #expect(run(every: 20, commandsStopAt: 9).missedStalls.isEmpty)
    }

    @Test("counts an alarm as false only while work makes progress")
    func falseAlarms() {
        #expect(run(alarms: 30..<31).falseAlarms.count == 1)
        #expect(run(commandsStopAt: 9, alarms: 30..<31).falseAlarms.isEmpty)
        #expect(run(every: 30, alarms: 30..<31).falseAlarms.isEmpty)
    }
}
