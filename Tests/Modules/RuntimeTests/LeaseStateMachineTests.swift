import Testing

@testable import CarameloRuntime

@Suite("The decisions about a lease")
struct LeaseStateMachineTests {
    private typealias Machine = LeaseStateMachine

    /// The actions for findings, each at a number of seconds.
    private func actions(_ findings: (Double, Machine.Finding)...) -> [Machine.Action] {
        var machine = Machine()
        let start = ContinuousClock.now
        return findings.map { machine.found($1, at: start + .seconds($0)) }
    }

    private func takeOver(_ wait: Duration, released: Int? = nil, messages: Int = 0, lost: Int = 0) -> Machine.Action {
        .takeOver(unusedFor: wait, released: released, messages: messages, lostConsumers: lost)
    }

    private let zeros = Machine.Finding.counts(messages: 0, consumers: 0)

    @Test("two zeros don't take the lease from a consumer that renews it")
    func unprovenCounts() {
        #expect(actions((0, zeros)) == [takeOver(Machine.expiry)])
        #expect(Machine.expiry > Machine.renewalInterval * 3)
        #expect(actions((0, .counts(messages: 3, consumers: 0))) == [takeOver(Machine.minTerm, messages: 3)])
        #expect(actions((0, .unknown)) == [.wait])
    }

    @Test("a replica follows its own term at once only after it has released that term")
    func ownTerm() {
        #expect(actions((0, .released(term: 7)), (1, zeros)).last == takeOver(Machine.expiry, released: 7))
        #expect(actions((0, .idle(term: 7, delivered: 1)), (1, zeros)).last == takeOver(Machine.expiry))
    }

    @Test("a counted consumer is replaced only after 150 s, which is checked every 10 s")
    func abandonment() {
        let taken = Machine.Finding.counts(messages: 0, consumers: 1)
        let attempt = takeOver(.seconds(150), lost: 1)
        let found = actions((0, taken), (149, taken), (151, taken), (155, taken), (162, taken))
        #expect(found == [.wait, .wait, attempt, .wait, attempt])
        #expect(actions((0, taken), (100, .unknown), (101, taken), (200, taken)).last == .wait)
    }

    @Test("the interval between inspections doubles up to 500 ms, and is short again after a release")
    func intervals() {
        var machine = Machine()
        let findings: [Machine.Finding] = [.unknown, .busy, .busy, .busy, .released(term: 1), zeros]
        let intervals = findings.map { finding in
            _ = machine.found(finding, at: .now)
            return machine.inspectionInterval / .milliseconds(1)
        }
        #expect(intervals.map { Int($0.rounded()) } == [100, 200, 400, 500, 50, 100])
    }

    @Test("a failed read of fingerprints is repeated, and a failed takeover does not restart the 150 s")
    func failures() {
        var machine = Machine()
        let start = ContinuousClock.now
        func failing(_ finding: Machine.Finding, at seconds: Int) -> Machine.Action {
            defer { machine.failed() }
            return machine.found(finding, at: start + .seconds(seconds))
        }
        let reads = [0, 1].map { failing(.idle(term: 2, delivered: 5), at: $0) }
        #expect(reads == [.readFingerprints, .readFingerprints])
        let attempts = [2, 153, 164].map { failing(.counts(messages: 0, consumers: 1), at: $0) }
        #expect(attempts.last == takeOver(.seconds(150), lost: 1))
    }

    @Test("fingerprints are deleted once, after an uninterrupted idle time")
    func fingerprints() {
        let idle = Machine.Finding.idle(term: 2, delivered: 5)
        let found = actions((0, idle), (0.1, idle), (0.5, idle), (1, idle))
        #expect(found == [.readFingerprints, .wait, .forgetFingerprints(term: 2), .wait])
        #expect(actions((0, idle), (1, .idle(term: 2, delivered: 6))).last == .readFingerprints)
        #expect(actions((0, idle), (1, .unknown), (2, idle)).last == .readFingerprints)
    }
}
