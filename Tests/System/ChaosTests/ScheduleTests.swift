import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: schedule of faults")
struct ScheduleTests {
    private func lines(_ seed: UInt64, seconds: Double = 120, faults: Set<Fault> = Set(Fault.allCases)) -> [String] {
        Schedule(faults: faults, seed: seed, seconds: seconds, replicas: 2).lines
    }

    @Test("depends only on the seed")
    func repeats() {
        #expect(lines(7) == lines(7))
        #expect(lines(7) != lines(8))
    }

    @Test("has every kind of fault within two minutes", arguments: 1...100 as ClosedRange<UInt64>)
    func isComplete(seed: UInt64) {
        let steps = Schedule(faults: Set(Fault.allCases), seed: seed, seconds: 120, replicas: 2).lanes.flatMap { $0 }
        #expect(Set(steps.map(\.fault)) == Set(Fault.allCases).subtracting([.gaps]))
    }

    @Test("deletes no queue in which commands wait")
    func sparesCommands() {
        let deletions = lines(1, seconds: 3_600, faults: [.queueDeleted]).joined(separator: "\n")
        #expect(deletions.contains("retry.12s") && deletions.contains("pricing.accepted"))
        for queue in ["booking-intake.requests", "retry.100ms", "retry.500ms", "retry.3s"] {
            #expect(!deletions.contains(queue))
        }
    }

    @Test("cuts off both services, with resets and silently, within 28 s, and fails over repeatedly", arguments: 1...10)
    func shortRun(seed: Int) {
        let steps = lines(UInt64(seed), seconds: 28, faults: [.cutOff, .postgresFailover])
        let cuts = steps.compactMap { $0.split(separator: "cut-off: the busiest ").dropFirst().first }
        #expect(cuts.first?.hasPrefix("booking-intake") == true)
        #expect(
            cuts.sorted() == [
                "booking-intake – postgres, cut for 5.0 s",
                "booking-intake – postgres, no traffic in either direction for 5.0 s",
                "stats – redis, cut for 5.0 s", "stats – redis, no traffic in either direction for 5.0 s",
            ])
        #expect(steps.count { $0.contains("postgres-failover") } >= 2)
    }

    @Test("has each routine operation and each exchange within 42 s", arguments: 1...10)
    func routine(seed: Int) {
        let steps = lines(UInt64(seed), seconds: 42, faults: Fault.routine)
        #expect(Set(steps.map { $0.drop { $0 != " " } }).count == 8)
    }

    @Test("stops the nodes of a cluster in turn")
    func rollingRestart() {
        let schedule = Schedule(faults: [.rabbitmqStopped], seed: 1, seconds: 60, replicas: 2, hasCluster: true)
        #expect(schedule.lanes.joined().map(\.target.description) == ["node 1", "node 2", "node 3"])
    }

    @Test("cuts off for a tenth of the run, up to 40 s")
    func lengthOfCuts() {
        #expect(Fault.cutOff.length(inRunOf: 120) == 12...12)
        #expect(Fault.cutOff.length(inRunOf: 600) == 40...40)
    }

    @Test("has only the chosen faults, and one at a time in each lane")
    func isNarrowed() {
        let schedule = Schedule(faults: [.networkSlow, .redisWiped], seed: 1, seconds: 60, replicas: 2)
        #expect(Set(schedule.lanes.flatMap { $0 }.map(\.fault)) == [.networkSlow, .redisWiped])
        for lane in schedule.lanes {
            for (step, next) in zip(lane, lane.dropFirst()) { #expect(step.begins + step.length <= next.begins) }
        }
        #expect(lines(1, faults: []).isEmpty)
    }
}
